hosts:
  a: {engine: "docker.sock", address: 10.0.0.1}
  b: {engine: "unix:///run/a.sock", tls: certs}
  c: {engine: "unix:///run/a.sock", address: [1, 2], rak: x}
network: bridge
