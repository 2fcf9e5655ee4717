package main

import (
	"io"
	"net"
	"os"
	"strings"
)

func balance(args []string) {
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	check(os.WriteFile(args[0], []byte(listener.Addr().String()), 0o644))
	for {
		go forward(must(listener.Accept()))
	}
}

// forward reads the servers anew, so that the balancer follows brokers that come and go.
func forward(client net.Conn) {
	defer client.Close()
	for address := range strings.SplitSeq(strings.TrimSpace(string(must(os.ReadFile(os.Args[1])))), ",") {
		if server, err := net.Dial("tcp", address); err == nil {
			go func() {
				io.Copy(server, client)
				server.Close()
			}()
			io.Copy(client, server)
			return
		}
	}
}
