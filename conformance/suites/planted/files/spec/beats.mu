/// Two nodes exchange numbered heartbeats, and store how many they have sent.

message Beat(number: int)
signal Heard(number: int)

machine Beater {
  config {
    peers: set<Node>
  }
  durable {
    sent: int = 0
  }
  timer beat = 200ms
  timer silence = 2s

  on start { arm beat }
  on beat {
    sent := sent + 1
    send Beat(number: sent) to config.peers - { self }
    arm beat
  }
  on Beat(number) {
    arm silence
    emit Heard(number)
  }
  on silence { ignore "the peer is down" }
}

stack Beating = Beater

model Beats {
  nodes 2 of Beating { peers: nodes }
  world {
    links datagram, lossy
  }
}
