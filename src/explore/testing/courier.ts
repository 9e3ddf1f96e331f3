/** Node 1 asks node 2, and repeats its question every two seconds. `Ping` and its `Pong` take up to a second each. */
export function courier(property: string, world: string = '', retries: boolean = true): string {
  return `
message Ping
message Pong
signal Ask
machine Courier {
  config { patience: duration = 2s }
  state { waiting: bool = false }
  timer retry = config.patience
  routine ask() { send Ping to 2  if ${retries} { arm retry } }
  on Ask { when not waiting  waiting := true  ask() }
  on retry { ask() }
  on Ping from peer { send Pong to peer }
  on Pong { waiting := false  cancel retry }
}
stack Couriers = Courier
model M {
  nodes 2 of Couriers
  world { links datagram, delay 0s .. 1s  clocks timed, tick 1s  operator Ask at 1 <= 1 }
}
model Timed of M {
  world { ${world} }
  ${property}
}`
}
