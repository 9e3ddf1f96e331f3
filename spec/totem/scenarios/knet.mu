/// A cable is unplugged and plugged in again.

use totem/models/knet: KnetPassive

scenario "messages take the second link while the first is cut, and return to it" on KnetPassive {
  settle for 2s
  expect 1.usable[2] == [0, 1]
  run Unplug(link: 0) at 1
  settle for 3s
  expect 1.usable[2] == [1] and 2.usable[1] == [1]
  run Utter at 1
  settle for 1s
  expect 2.windows[1].newest == 1
  run Replug(link: 0) at 1
  settle for 2s
  expect 1.usable[2] == [0, 1] and 2.usable[1] == [0, 1]
}
