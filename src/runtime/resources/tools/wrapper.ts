/** The wrappers that `muster tools --install` of earlier releases wrote start this path. */
import '../../pacemaker-tools/wrapper.ts'
