network: overlay
hosts:
  a: {engine: "unix:///run/a.sock", address: 10.0.0.1}
  b:
    engine: tcp://10.0.0.2:2376
    tls: certs/b
    rack: r2
    address: 10.0.0.2
    engine_stop: ssh ops@b sudo systemctl stop docker.socket docker
    engine_start: |
      ssh ops@b <<END
      sudo systemctl start "docker"
      END
  c:
    engine: ssh://ops@c:2222
    rack: r2
    address: c.example
    engine_kill: "ssh c 'kill -9 $$(pidof dockerd)'"
