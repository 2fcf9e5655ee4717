hosts:
  a: {engine: "ssh://a", address: a, rack: r1}
  b: {engine: "ssh://b", address: b, rack: r2}
network: host
quorum_on_one_host: true
place: {kafka1: a, kafka2: r2, kafka3: b}
