module timing

go 1.22
