# shellcheck shell=bash
# hang - file systems on m1 whose server does not answer. Sourced after lab.sh.
#
#   hang "$WORK/nas"          every access below this folder waits
#   await 60 are_waiting 2    so many threads of the host wait in the kernel
#   end_hang "$WORK/nas"      the accesses fail, and the folder is as before
hang() { # FOLDER
    local mark=$WORK/hangs-${1//\//-}
    touch "$mark"
    on m1 python3 -c '
import ctypes, os, sys, time
options = b"fd=%d,rootmode=40000,user_id=0,group_id=0" % os.open("/dev/fuse", os.O_RDWR)
libc = ctypes.CDLL(None)
assert libc.mount(b"hang", sys.argv[1].encode(), b"fuse", 0, options) == 0
while os.path.exists(sys.argv[2]): time.sleep(0.1)
libc.umount2(sys.argv[1].encode(), 2)' "$1" "$mark" > /dev/null 2>&1 & # ends with its host
    await 20 on m1 grep -qF " $1 " /proc/self/mountinfo
}
end_hang() { rm "$WORK/hangs-${1//\//-}"; } # FOLDER
are_waiting() { [ "$(on m1 ps -eLo state= | grep -c D)" -ge "$1" ]; } # COUNT
