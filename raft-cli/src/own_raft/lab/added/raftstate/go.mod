module added/raftstate

go 1.22
