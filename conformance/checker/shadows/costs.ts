/** The cost of each kind of hidden step. Cheaper explanations are tried first. */
export const costs = {
  timer: 1,
  woken: 1,
  early: 1,
  doubled: 3,
  overtaken: 1,
  leave: 1,
  dropped: 2,
  unseen: 2,
  withdrawn: 2,
  restart: 3,
  burst: 3,
}
