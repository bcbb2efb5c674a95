package remote

import "net"

var dial = net.Dial
