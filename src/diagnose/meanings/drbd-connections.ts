import { drbdMeanings } from './drbd.ts'
import type { Meanings } from './meaning.ts'

/** The messages of DRBD about its connections and handshakes, and about the disk of its peer. */
export const drbdConnectionMeanings: Meanings = {
  programs: drbdMeanings.programs,
  messages: [
    [
      'possible',
      /PingAck did not arrive in time/,
      "The peer did not answer DRBD's keep-alive packet within `ping-timeout`, by default half a second.",
    ],
    [
      'possible',
      /conn\( Sync(?:Source|Target) -> (?:NetworkFailure|BrokenPipe) \)/,
      "The connection broke during a resync, so the target's copy stays unusable until another one ends. Usually the peer went down, or the resync overloaded the network or the target's disk.",
      "Read the peer's log of that time. If it repeats, lower the resync rate, and check the MTU and that disk.",
    ],
    [
      'possible',
      /sock_recvmsg returned -11\b/,
      'DRBD waited for data from its peer for a whole timeout. The TCP connection existed, so usually the peer is stalled, or the network loses packets, such as large ones.',
      "Read the peer's log of that time, and check the MTU.",
    ],
    [
      'fault',
      /No resync, but \d+ bits in bitmap/,
      'Both sides have the same data generation, so DRBD starts no resync, yet this side still has blocks marked as different. Usually the connection broke at the very end of a resync.',
      'Run `drbdadm verify RESOURCE`; invalidate a side only if it is secondary and the other surely has the current data.',
    ],
    [
      'possible',
      /pdsk\( (?:UpToDate|Inconsistent) -> Failed \)|Got Neg(?:RS)?DReply/,
      'The disk of the peer has failed or could not read a block, or it was detached there.',
      "Read the kernel's log on the peer, and check its storage.",
    ],
    [
      'fault',
      /Both nodes diskless/,
      'Neither side has a disk attached, so all I/O fails.',
      'Repair the backing device of the side with the newest data, and attach it first.',
    ],
    [
      'fault',
      /I shall become SyncSource, but I am inconsistent/,
      'The data generations name this side as the newer one, but its disk is Inconsistent, so no side has a good copy. Usually a resync was interrupted, and the other side was then changed or invalidated.',
      'Back both sides up, and then run `drbdadm primary --force RESOURCE` on the side whose data is to be kept.',
    ],
    [
      'fault',
      /Different (verify-alg|csums-alg) settings/,
      'The two sides have different values of $1, so DRBD refuses the connection. For verify-alg, recent versions connect and refuse only an online verify.',
      'Make the configuration equal on both nodes, and run `drbdadm adjust RESOURCE` on both.',
    ],
    [
      'fault',
      /request from peer beyond end of local disk/,
      "The peer uses blocks that this side's disk does not have, usually after a resize of only one side.",
      'Compare the sizes of the backing devices, and run `drbdadm resize RESOURCE` once they are equal.',
    ],
    [
      'fault',
      /Found unclean meta data/,
      'The activity log was not applied before the attach. drbdadm does that by itself, so usually the tools are older than the module, or drbdsetup was run directly.',
      'Run `drbdadm apply-al RESOURCE`, and compare the versions of tools and module.',
    ],
    [
      'fault',
      /Not fencing peer, I'm not even Consistent/,
      'This side has no usable data, so it does not fence its peer, and cannot carry on alone.',
      "Bring the peer back, or repair this side's disk.",
    ],
    [
      'possible',
      /Timed out waiting for missing ack packets/,
      'With two primaries, the peer did not confirm writes in time, so DRBD disconnects. That leads to a split brain unless a side is fenced.',
      'Check the network and the disk of the peer.',
    ],
    [
      'note',
      /Barriers not supported on meta data device|local disk flush failed with status -95/,
      'The backing device supports no barriers or flushes, so DRBD uses another way to order its writes. That is safe if the device has no volatile cache.',
    ],
    [
      'note',
      /drbd.*initial packet [SM] crossed/,
      'Both sides connected at once, so DRBD drops one socket and tries again. That matters only if it repeats without end.',
    ],
    [
      'possible',
      /drbd_pp_alloc interrupted|drbd_alloc_pages interrupted/,
      "The receiver was waiting for buffers when the connection ended. Usually this side's disk is slower than the writes that arrive, or `max-buffers` is too low.",
      'Check that disk, and raise `max-buffers`.',
    ],
    [
      'fault',
      /expected (?:HandShake|ConnectionFeatures) packet, received/,
      'The first packet of the peer was not the handshake, so DRBD gives the connection up. Usually that is a race in DRBD, or another program or resource uses that port.',
      'Compare the ports of all resources, run `drbdadm connect RESOURCE`, and update DRBD.',
    ],
    [
      'fault',
      /Current Primary shall become sync TARGET/,
      'DRBD takes the data of the peer for newer, but this side is primary, so DRBD refuses to overwrite it and disconnects.',
      "Decide whose data to keep. Demote this side to take the peer's data, which discards what was written here, or invalidate the peer.",
    ],
    [
      'fault',
      /incompatible (?:setting of the two-primaries options|communication protocols|settings of the after-sb|setting of the data-integrity-alg)/,
      'The two sides differ in an option of the section `net`, so DRBD refuses the connection.',
      'Make the configuration equal on both nodes, and run `drbdadm adjust RESOURCE` on both.',
    ],
    [
      'note',
      /Auto-promote failed: /,
      'A program opened the device for writing on a secondary, and DRBD did not promote it. That is harmless if it was only a scan, as by udev, LVM or multipath.',
      'If a service needs the device here, remove the cause that the message names, such as another primary.',
    ],
    [
      'note',
      /Sending state for detaching disk failed/,
      'DRBD could not tell its peer of a detach, because the connection was already closed. That is normal when a resource is taken down.',
    ],
  ],
}
