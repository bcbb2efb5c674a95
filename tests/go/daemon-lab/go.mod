module daemons

go 1.22
