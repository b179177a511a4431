// problem_rows - the table of all problems. problem_table.h includes it.
//
//     PROBLEM_ROW(CONSTANT, "Id", SEVERITY, "subject",
//                 "What is wrong, in one sentence without its period",
//                 "One next step.")
//
// The texts may have the placeholders {name}, {cause}, {node}, {object}, {path} and {value}.
// `troupe status` puts "Warning on node w1: " before a sentence without {name}.
// Scripts and alerts depend on the ids, so a released id keeps its meaning.
// After a change, `tests/tidy/problems.py --write` updates docs/reference/problems.md.
// clang-format off

// ---- Sources ------------------------------------------------------------------------------------
PROBLEM_ROW(SOURCE_UNREADABLE, "SourceUnreadable", ERROR, "source",
            "Cannot read the {name}: {cause}",
            "That may hide other problems. Try again; if this lasts, read troupe.log in this "
            "machine's data folder.")

// ---- The store ----------------------------------------------------------------------------------
PROBLEM_ROW(MAJORITY_LOST, "MajorityLost", ERROR, "cluster",
            "Nothing can be changed until a majority of the members runs",
            "Start the missing ones with `sudo troupe up -d`. If they are lost for good: "
            "`troupe recover --help`. If they have new addresses: `troupe address --help`.")
PROBLEM_ROW(LEADER_ELECTING, "LeaderElecting", ERROR, "cluster",
            "The members elect a leader",
            "Try again in some seconds.")
PROBLEM_ROW(MEMBERS_FORGOTTEN, "MembersForgotten", ERROR, "cluster",
            "Do not recover here: {cause}",
            "Replace this master: see `troupe status` on another one.")
PROBLEM_ROW(MASTER_LEFT_OUT, "MasterLeftOut", ERROR, "cluster",
            "The cluster serves at {node}, without this master",
            "Do not recover here. If `troupectl get machines` there lacks this one, or has its "
            "name with another machine's address, it was removed or replaced: type `troupe down` "
            "and `troupe reset`, and join again. After a restore or a recovery there, type its "
            "line of `troupe token create --replace NAME` here. Otherwise check the ports 6440 "
            "and 6441.")
PROBLEM_ROW(MASTER_REMOVED, "MasterRemoved", ERROR, "cluster",
            "This master was removed from the cluster",
            "To use it again: `troupe down`, `troupe reset`, and join again.")
PROBLEM_ROW(MASTER_NOT_ADDED, "MasterNotAdded", ERROR, "cluster",
            "This master is no member of the store yet",
            "If that lasts, see `troupe status` on another master. If `troupectl get machines` "
            "there lacks this one, it was removed: type `troupe down` and `troupe reset`, and "
            "join again. If all masters were rebuilt: `troupe down` on all, then `troupe accept "
            "store PATH` with the newest store.before-TIME of each data folder, and start them. "
            "If no master has the data: `sudo troupe restore FILE`.")
PROBLEM_ROW(MEMBER_EMPTY, "MemberEmpty", ERROR, "member",
            "{name} gets its data only from a majority without it",
            "Start all other masters. If too few have their data, as with two masters: `sudo "
            "troupe down` on {name}, then `sudo troupe recover` on a master with data.")
PROBLEM_ROW(MEMBER_MISSING, "MemberMissing", ERROR, "member",
            "{name} does not answer",
            "Start it there with `sudo troupe up -d`. If it is lost or damaged, and after a "
            "restore or a recovery, type `sudo troupe token create --replace {name}` here, and "
            "its line there. To give it up: `troupectl delete machine {name}`.")
PROBLEM_ROW(MEMBER_SPLIT, "MemberSplit", ERROR, "member",
            "{name} serves, but has no link to the leader",
            "If `troupe status` there lists other members, its disk was set back, and it is a "
            "second cluster. Then type `sudo troupe token create --replace {name}` here, and its "
            "line there.")
PROBLEM_ROW(MEMBER_LEARNING, "MemberLearning", WARNING, "member",
            "{name} gets its data and has no vote yet",
            "Stop no other master until it votes.")
PROBLEM_ROW(MEMBERS_NOT_LINKED, "MembersNotLinked", WARNING, "member",
            "{name} and {node} have no link",
            "Compare what `troupe address` shows on both, and check that TCP port 6441 is open "
            "between them.")
PROBLEM_ROW(MACHINE_LEAVING, "MachineLeaving", WARNING, "machine",
            "Machine {name} is deleted, and will leave the cluster: {cause}",
            "To use it again after that: `troupe down`, `troupe reset`, and join again.")
PROBLEM_ROW(MACHINE_NOT_MEMBER, "MachineNotMember", WARNING, "machine",
            "Machine {name} is no member of the store: {cause}",
            "Troupe repeats the change by itself.")
PROBLEM_ROW(WITNESS_WAITING, "WitnessWaiting", WARNING, "machine",
            "The witness {name} is added to the store when two masters vote",
            "Join a second master.")
PROBLEM_ROW(WITNESS_FULL, "WitnessFull", ERROR, "member",
            "the witness {name} keeps all it can for a member that is away: another loss stops "
            "writes",
            "Start the missing master.")
PROBLEM_ROW(STORE_DAMAGED, "StoreDamaged", ERROR, "member",
            "The store of {name} is damaged: {cause}",
            "It serves on while the others are no sound majority, but may stop at any write. "
            "Type now: `sudo troupe backup`. Then start the missing masters; if none is "
            "missing, restore that backup. If the backup fails, save what has changed since the "
            "last one with `troupectl get KIND -A -o yaml` before you stop this master. If "
            "that fails, too, restart Troupe here: the start names the next step.")
PROBLEM_ROW(STORE_REPLACED, "StoreReplaced", WARNING, "member",
            "The store of {name} was replaced after damage",
            "Check its disk. When all is well, delete the old data there: `sudo troupe accept "
            "loss {path}`")
PROBLEM_ROW(STORE_DISK_FULL, "StoreDiskFull", ERROR, "member",
            "disk full on {name}: {cause}",
            "Make room there.")
PROBLEM_ROW(STORE_DISK_STUCK, "StoreDiskStuck", ERROR, "member",
            "disk stuck on {name}: no answer for {value} ms",
            "Check that disk with `dmesg`.")
PROBLEM_ROW(FOREIGN_MASTER, "ForeignMaster", ERROR, "machine",
            "{name} is refused: it belongs to another cluster, {value}",
            "If that lasts for a minute, and this master has the data to keep, type `sudo troupe "
            "token create --replace {name}` here, and its line there.")
PROBLEM_ROW(FOREIGN_WORKER, "ForeignWorker", ERROR, "machine",
            "The worker {name} belongs to another cluster than these masters, and keeps its "
            "pods as they are",
            "If the masters have lost their data: `sudo troupe restore FILE`. To end its pods "
            "instead, type there: `sudo troupe down; sudo troupe accept cluster; sudo troupe "
            "up -d`")
PROBLEM_ROW(OTHER_HISTORY, "OtherHistory", ERROR, "machine",
            "{name} is refused, and keeps its pods as they are: it has seen another history, so "
            "the disk of a master was set back or cloned",
            "If this master has the data to keep, type `sudo troupe token create --replace {name}` "
            "here, and its line there. Otherwise type `sudo troupe down` here, and see `troupe "
            "status` on another master.")
PROBLEM_ROW(API_SERVER_IDLE, "ApiServerIdle", ERROR, "node",
            "The API server of {name} does not serve",
            "If that lasts, its log says why.")
PROBLEM_ROW(API_PORTS_DIFFER, "ApiPortsDiffer", WARNING, "cluster",
            "The masters serve the API at different ports: {value}",
            "Pods and apiAddress need one port. Type `sudo troupe config set apiPort=PORT`, and "
            "remove that key from the masters' files.")
PROBLEM_ROW(SETTINGS_DIFFER, "SettingsDiffer", WARNING, "member",
            "{name} and {node} have different settings: {value}",
            "On the master with the right ones, type `sudo troupe config share`. Then remove these "
            "keys from the other masters' files, and restart them; `troupe config show` names each "
            "source. An empty file needs a pair of curly brackets.")
PROBLEM_ROW(VERSIONS_DIFFER, "VersionsDiffer", WARNING, "cluster",
            "The versions differ",
            "The next master may be upgraded.")
PROBLEM_ROW(FAULTS_INJECTED, "FaultsInjected", WARNING, "cluster",
            "Faults were injected",
            "`troupectl chaos list` shows them, `troupectl chaos clear` ends them.")
PROBLEM_ROW(OBJECT_SET_ASIDE, "ObjectSetAside", WARNING, "object",
            "{name} is set aside: {value} in process {node} has crashed or hung twice on it",
            "To try it again, change the object, for example by an annotation.")
PROBLEM_ROW(ACTOR_WARNING, "ActorWarning", WARNING, "actor",
            "a part of Troupe cannot do all of its work, as when the audit log is not written",
            "The warning ends when the cause is gone.")
PROBLEM_ROW(IMPORT_UNFINISHED, "ImportUnfinished", WARNING, "cluster",
            "The import is not finished: the volumes need k3s' folder, and are in no backup",
            "When all works: sudo troupe import --finish")
PROBLEM_ROW(NODE_NOT_JOINED, "NodeNotJoined", WARNING, "node",
            "Node {name} has not joined since the import",
            "`sudo troupe token create` prints the line to type there.")

// ---- Nodes --------------------------------------------------------------------------------------
PROBLEM_ROW(NODE_LOST, "NodeLost", ERROR, "node",
            "not Ready: it sends no reports",
            "Start Troupe there with `sudo troupe up -d`. If it runs, check the node's network, "
            "and whether its data disk hangs. If it is lost: `sudo troupe token create --replace "
            "{name}`.")
PROBLEM_ROW(NODE_NOT_READY, "NodeNotReady", ERROR, "node",
            "not Ready: {cause}",
            "If this lasts, read troupe.log in its data folder.")
PROBLEM_ROW(NODE_PRESSURE, "NodePressure", WARNING, "node",
            "it has {value}, so it refuses pods and may evict some",
            "`troupectl describe node {name}` has the events.")
PROBLEM_ROW(ADDRESS_AWAITED, "AddressAwaited", WARNING, "node",
            "it waits for its address, and uses 127.0.0.1 meanwhile, where other machines "
            "cannot reach it",
            "Give the machine its address again, or take that of the default route: `sudo "
            "troupe down; sudo troupe up -d --node-ip auto`")
PROBLEM_ROW(ADDRESS_MISSING, "AddressMissing", WARNING, "node",
            "no network device has the node's address, or it is not of the cluster's first "
            "family",
            "Give the machine that address, or start Troupe with --node-ip.")
PROBLEM_ROW(API_NOT_SERVED, "ApiNotServed", WARNING, "node",
            "this master does not serve the HTTPS API, so kubectl and pods cannot reach it "
            "there",
            "`sudo grep 'not served' troupe.log` in its data folder names the address, the port "
            "or the file that it needs.")
PROBLEM_ROW(CGROUP_MISSING, "CgroupMissing", WARNING, "node",
            "the cgroup controller cpu, memory or pids is missing, or no cgroups are mounted",
            "Enable it on the kernel's command line.")
PROBLEM_ROW(CLOCK_WRONG, "ClockWrong", WARNING, "node",
            "the clock shows a year before 2025",
            "Type there: sudo timedatectl set-ntp true")
PROBLEM_ROW(CLOCKS_DIFFER, "ClocksDiffer", WARNING, "node",
            "its clock and that of a master differ by four minutes or more, so certificates and "
            "tokens may be refused",
            "On each machine, type: sudo timedatectl set-ntp true")
PROBLEM_ROW(DATA_MISSING, "DataMissing", ERROR, "node",
            "the data folder was moved, or its disk was unmounted, while Troupe runs, so no "
            "container starts",
            "Mount the disk, or put the folder back.")
PROBLEM_ROW(DISK_ALMOST_FULL, "DiskAlmostFull", WARNING, "node",
            "the data folder's disk has less than 10 % and less than 2 GiB free, or less than 2 "
            "% of its inodes, or the disk of its folder pods is missing or full",
            "Make room there.")
PROBLEM_ROW(DISK_STUCK, "DiskStuck", ERROR, "node",
            "work on the folders of pods or of their logs has not ended for a minute, so no pod "
            "can start or end",
            "Check the disks of the data folder and of the logs with `dmesg`.")
PROBLEM_ROW(DISK_UNFIT, "DiskUnfit", ERROR, "node",
            "the data folder is on overlayfs, or its disk or that of its folder containerd or "
            "pods is read-only",
            "Put it on a disk that can be written.")
PROBLEM_ROW(DNS_PORT_IN_USE, "DnsPortInUse", WARNING, "node",
            "another program has port 6453, which the DNS server needs",
            "Stop that program.")
PROBLEM_ROW(FIREWALL_BLOCKS, "FirewallBlocks", WARNING, "node",
            "a firewall blocks the port of the API or of the tunnel for other nodes, or drops "
            "packets of pods or of virtual machines",
            "Type the command that the message names.")
PROBLEM_ROW(IMAGE_ON_ONE_MASTER, "ImageOnOneMaster", WARNING, "node",
            "for five minutes, no other master has had an imported image of this one",
            "Upgrade the other masters, free their disks, or delete their `images/.nobackup`.")
PROBLEM_ROW(IMAGES_NOT_COPIED, "ImagesNotCopied", WARNING, "node",
            "this master cannot copy an imported image of another one, as when its disk is full",
            "Remove the cause that the message names. The master tries again by itself.")
PROBLEM_ROW(IMAGES_NOT_LISTED, "ImagesNotListed", WARNING, "node",
            "containerd's list of images is malformed or has more than 8 MiB",
            "Delete images with a bad USER by `troupe image remove NAME`.")
PROBLEM_ROW(INGRESS_NOT_SERVED, "IngressNotServed", WARNING, "node",
            "HAProxy is missing or does not start, or another program has port 80 or 443",
            "The node tries again when the cause is gone.")
PROBLEM_ROW(INGRESS_OUTDATED, "IngressOutdated", WARNING, "node",
            "HAProxy runs, but cannot be reloaded, as when /run is full",
            "The node tries again when the cause is gone.")
PROBLEM_ROW(IPV6_MISSING, "IPv6Missing", ERROR, "node",
            "the node has an IPv6 pod range, and IPv6 is turned off",
            "Type there: sudo sysctl -w net.ipv6.conf.all.disable_ipv6=0")
PROBLEM_ROW(KUBELET_PORT_IN_USE, "KubeletPortInUse", WARNING, "node",
            "the kubelet cannot listen on its port",
            "Stop the program that has the port.")
PROBLEM_ROW(LISTENER_PORT_TAKEN, "ListenerPortTaken", WARNING, "node",
            "another program has the port of a Gateway's listener",
            "Or give the listener another port.")
PROBLEM_ROW(LOG_DISK_UNFIT, "LogDiskUnfit", WARNING, "node",
            "the logs of pods have a disk of their own, which is missing, full or read-only, so "
            "new pods may not start",
            "Mount that disk, or make room on it.")
PROBLEM_ROW(MODULE_MISSING, "ModuleMissing", ERROR, "node",
            "a kernel module cannot be loaded",
            "Install the modules of the running kernel.")
PROBLEM_ROW(PODS_UNREACHABLE, "PodsUnreachable", WARNING, "node",
            "there is no route or tunnel to the pods of another node, the pods' bridge is "
            "broken, or another routing table takes the packets for pods",
            "Type the command that the message names.")
PROBLEM_ROW(POLICIES_NOT_ENFORCED, "PoliciesNotEnforced", WARNING, "node",
            "the node cannot write the rules of network policies",
            "Install nftables, or remove the cause that the message names.")
PROBLEM_ROW(PROCESS_FAILING, "ProcessFailing", WARNING, "node",
            "a process of Troupe has crashed or hung five times, with less than two minutes in "
            "between",
            "`sudo grep error troupe.log` in its data folder says how.")
PROBLEM_ROW(SETTING_REFUSED, "SettingRefused", WARNING, "node",
            "it could not start with a new setting of the cluster, so it keeps the former value",
            "`sudo grep 'not in use' troupe.log` in its data folder says why. Remove that cause, "
            "or choose another value with `sudo troupe config set`.")
PROBLEM_ROW(RANGE_OVERLAP, "RangeOverlap", WARNING, "node",
            "the pod or service range overlaps a network of the machine",
            "Move that network, or give a new cluster another range.")
PROBLEM_ROW(RESOLVER_MISSING, "ResolverMissing", WARNING, "node",
            "/etc/resolv.conf names no server",
            "Add a line with nameserver.")
PROBLEM_ROW(RULES_NOT_WRITTEN, "RulesNotWritten", WARNING, "node",
            "iptables fails, or needs more than 20 s for a change",
            "For the error, read troupe.log in its data folder.")
PROBLEM_ROW(SANDBOX_FAILS, "SandboxFails", ERROR, "node",
            "the test sandbox cannot be started or removed",
            "Read containerd.log in the node's data folder.")
PROBLEM_ROW(STATIC_POD_REFUSED, "StaticPodRefused", WARNING, "node",
            "the API does not accept the mirror of a static pod, so Services and `get pods` "
            "lack it",
            "Correct the pod's file.")
PROBLEM_ROW(STATIC_PODS_UNREADABLE, "StaticPodsUnreadable", WARNING, "node",
            "the folder of static pods, or a file in it, cannot be read or is invalid, so those "
            "pods are left as they are",
            "The node reads the folder again when the cause is gone.")
PROBLEM_ROW(SYSCTL_WRONG, "SysctlWrong", WARNING, "node",
            "a sysctl cannot be set, as in a container",
            "Set it outside of the container.")
PROBLEM_ROW(TOO_MANY_CONTAINERS, "TooManyContainers", WARNING, "node",
            "containerd's list of containers has more than 8 MiB, so logs may not be rotated",
            "Delete finished pods of that node.")
PROBLEM_ROW(TUNNEL_RULES_MISSING, "TunnelRulesMissing", WARNING, "node",
            "nft cannot write the rules of the tunnel",
            "Install nftables.")
PROBLEM_ROW(WOULD_NOT_START, "WouldNotStart", WARNING, "node",
            "this machine would not start again: {cause}",
            "Correct that before you restart it.")

// ---- Files of a master --------------------------------------------------------------------------
PROBLEM_ROW(FOLDER_REPLACED, "FolderReplaced", ERROR, "node",
            "a folder of the store or of the keys was moved or replaced while Troupe runs",
            "Put it back before the next start.")
PROBLEM_ROW(MANIFESTS_FAILED, "ManifestsFailed", WARNING, "node",
            "the folder of manifests is not applied in full: {cause}",
            "Troupe applies it again after each change.")
PROBLEM_ROW(KEYS_MISSING, "KeysMissing", ERROR, "node",
            "a key cannot be used: {cause}",
            "Put it back, or fetch it from a backup: `sudo troupe restore FILE --keys`")
PROBLEM_ROW(KEYS_UNUSED, "KeysUnused", WARNING, "node",
            "{path}/secrets.keys is not in use, because there is no keyring",
            "If Secrets were encrypted with it, name it as `encryptionKeys` in config.yaml "
            "and restart Troupe. Otherwise move it away.")
PROBLEM_ROW(KEYS_RETIRED, "KeysRetired", WARNING, "node",
            "a restore has brought back keys that were retired",
            "Rotate them again with `sudo troupe rotate`.")
PROBLEM_ROW(KEYS_DIFFER, "KeysDiffer", WARNING, "node",
            "The keys of master {name} differ from those of {node}",
            "They may refuse each other's tokens and certificates. If that lasts, type `sudo "
            "troupe token create --replace NAME` for the other one on the master that accepts "
            "your kubeconfig, and its line there.")
PROBLEM_ROW(ROTATION_INCOMPLETE, "RotationIncomplete", WARNING, "keys",
            "The rotation of {name} is not complete",
            "Continue it: sudo troupe rotate {name}")
PROBLEM_ROW(OLD_KEY_ACCEPTED, "OldKeyAccepted", WARNING, "keys",
            "An old key of {name} is still accepted",
            "End that: sudo troupe rotate {name} --finish")
PROBLEM_ROW(OLD_FRONT_CA_ACCEPTED, "OldFrontCaAccepted", WARNING, "cluster",
            "The keyring was lost during the last rotation of the CA, so other API servers "
            "still accept the gateway's old CA",
            "Replace it: sudo troupe rotate ca")
PROBLEM_ROW(CA_ENDING, "CaEnding", WARNING, "node",
            "a CA ends soon",
            "Replace it: sudo troupe rotate ca")

// ---- Volumes ------------------------------------------------------------------------------------
PROBLEM_ROW(VOLUME_DAMAGED, "VolumeDamaged", WARNING, "node",
            "the file system of a sized volume has met an error, and is read-only",
            "Stop its pods; it is checked before the next one starts.")
PROBLEM_ROW(VOLUME_STUCK, "VolumeStuck", WARNING, "node",
            "a folder of a volume is missing or cannot be moved, or the disk for volumes is "
            "full, read-only, not mounted or hangs",
            "The node tries again when the cause is gone.")
PROBLEM_ROW(UNCLAIMED_VOLUMES, "UnclaimedVolumes", WARNING, "node",
            "folders with data have no volume, as after a restore",
            "On that node, `sudo troupe volume restore NAME` gives one to its claim. If that claim has a volume, the folder may be outdated.")
PROBLEM_ROW(CLAIM_LOST, "ClaimLost", ERROR, "claim",
            "Claim {name} is Lost: it no longer has the PersistentVolume {object}",
            "If you made that one, create it again. If `sudo troupe volume list` on a node "
            "shows it, stop the claim's pods and delete the claim. Type there `sudo troupe "
            "volume restore {object}`, and when that has succeeded, create the claim again.")
PROBLEM_ROW(CLAIM_STRANDED, "ClaimStranded", ERROR, "claim",
            "The node of claim {name} has left the cluster",
            "Let it join under its name. Otherwise stop the pods, delete the claim, and fetch "
            "its copy: sudo troupe restore --only {name} --to NODE")
PROBLEM_ROW(CLAIM_MOVING, "ClaimMoving", WARNING, "claim",
            "Claim {name} has the mark of a move that no VolumeMove carries out",
            "If its command has ended, type it again: sudo troupe volume move {name} {node}")
PROBLEM_ROW(OPERATION_WAITS, "OperationWaits", WARNING, "operation",
            "{name} waits for {cause}",
            "It goes on by itself. If that node is gone for good, delete its Machine or Node.")
PROBLEM_ROW(MOVE_FAILED, "MoveFailed", WARNING, "claim",
            "Claim {name} has not moved to {node}: {cause}",
            "When the cause is gone, move it again: sudo troupe volume move {name} {node}")
PROBLEM_ROW(UPGRADE_FAILED, "UpgradeFailed", WARNING, "cluster",
            "The upgrade is not complete: {cause}",
            "When the cause is gone, upgrade again: sudo troupe upgrade FILE")
PROBLEM_ROW(RESTORE_FAILED, "RestoreFailed", WARNING, "operation",
            "{name} has failed: {cause}",
            "When the cause is gone, start another restore. It leaves the objects alone that exist.")
PROBLEM_ROW(POD_STUCK, "PodStuck", WARNING, "pod",
            "Pod {name} has a claim or a hostPath, and does not start on {node}",
            "Its events say why: troupectl describe pod -n {value} {object}")
PROBLEM_ROW(REPLICA_UNAVAILABLE, "ReplicaUnavailable", ERROR, "claim",
            "Claim {name}: {cause}",
            "`sudo troupe volume list` on its nodes shows the copies.")
PROBLEM_ROW(REPLICA_DEGRADED, "ReplicaDegraded", WARNING, "claim",
            "Claim {name}: {cause}",
            "`sudo troupe volume list` on its nodes shows the copies.")
PROBLEM_ROW(COPIES_DIFFER, "CopiesDiffer", ERROR, "claim",
            "Claim {name}: {cause}",
            "Choose a copy with `sudo troupe volume promote`.")
PROBLEM_ROW(DRBD_UNUSABLE, "DrbdUnusable", WARNING, "claim",
            "Claim {name} may stop at the next failure, because node {node} cannot use DRBD: "
            "{cause}",
            "Install what that node lacks.")
PROBLEM_ROW(HANDOVER_WAITING, "HandoverWaiting", WARNING, "claim",
            "Claim {name}: It moves to {node} when no pod or program on {value} has it mounted",
            "Stop them.")
PROBLEM_ROW(FAILOVER_BLOCKED, "FailoverBlocked", WARNING, "claim",
            "Claim {name} has no failover: pod {object} cannot run on {node}",
            "Check the cordon, taints and labels of that node, and the pod's other claims. If "
            "those have their second copies on another node: sudo troupe volume move {name} "
            "{node}")

// ---- Backups ------------------------------------------------------------------------------------
PROBLEM_ROW(BACKUP_FAILED, "BackupFailed", WARNING, "node",
            "the last backup failed: {cause}",
            "When the cause is gone, make a new one: sudo troupe backup")
PROBLEM_ROW(BACKUP_OVERDUE, "BackupOverdue", WARNING, "node",
            "the next backup is more than an hour late",
            "Make one: sudo troupe backup")
PROBLEM_ROW(BACKUP_DAMAGED, "BackupDamaged", WARNING, "node",
            "the last backup's file {cause}",
            "Make a new one: sudo troupe backup")
PROBLEM_ROW(BACKUP_LOCATION_MISSING, "BackupLocationMissing", WARNING, "node",
            "volumes get no backup, since this master has no backupLocation",
            "Give the cluster one with `sudo troupe backup --set-up`, or set backupLocation: \"\"")
PROBLEM_ROW(COPIES_LOST, "CopiesLost", ERROR, "repository",
            "The backup repository {name} {cause}",
            "Put back what is missing, and type `sudo troupe backup`. If it is lost for good: sudo "
            "troupe backup --accept-loss")
PROBLEM_ROW(COPIES_UNREADABLE, "CopiesUnreadable", ERROR, "repository",
            "The backup repository {name} cannot be read in full: {cause}",
            "When the cause is gone, type `sudo troupe backup --verify`. If it stays damaged, move "
            "that folder out of the backup repository, and type: sudo troupe backup --accept-loss")
PROBLEM_ROW(VERIFICATION_LATE, "VerificationLate", WARNING, "cluster",
            "Some data in the backup repository were not verified for over a month",
            "Raise backupVerifySize, or type: sudo troupe backup --verify")
PROBLEM_ROW(BACKUP_SET_UP_OVERRIDDEN, "BackupSetUpOverridden", WARNING, "node",
            "{value} differs from the cluster's set-up of backups",
            "Remove it, or repeat `sudo troupe backup --set-up` with its values")
PROBLEM_ROW(BACKUPS_UNSCHEDULED, "BackupsUnscheduled", WARNING, "node",
            "it has a backupLocation, but the cluster has no BackupPolicy, so nothing is sent there",
            "After the upgrade of all masters, type: sudo troupe backup")
PROBLEM_ROW(BACKUPS_HELD, "BackupsHeld", WARNING, "cluster",
            "The cluster was restored, and sends no backups to its repository or its hook",
            "Unless it is a trial, type: sudo troupe backup")
PROBLEM_ROW(BACKUPS_SUSPENDED, "BackupsSuspended", WARNING, "cluster",
            "The BackupPolicy is suspended",
            "Set its `suspend` to false: troupectl edit backuppolicy cluster")
PROBLEM_ROW(COPY_FAILED, "CopyFailed", WARNING, "claim",
            "The last copy of {name} failed: {cause}",
            "When the cause is gone, make a new one: sudo troupe backup")
PROBLEM_ROW(COPY_TORN, "CopyTorn", WARNING, "claim",
            "The last copy of {name} is not of one moment: a program kept writing",
            "Stop that program, or give its pod troupe.io/before-backup. Then: sudo troupe backup")
PROBLEM_ROW(NOT_IN_BACKUP, "NotInBackup", WARNING, "namespace",
            "No backup has {object}, which {name} uses",
            "To add it, {cause}. If you keep a copy yourself, or need none: troupectl annotate {value}")

// ---- Only in troupe check -----------------------------------------------------------------------
PROBLEM_ROW(DATA_UNUSABLE, "DataUnusable", ERROR, "data",
            "a disk or a file of the data folder is missing",
            "Put it back.")
PROBLEM_ROW(CONFIG_REFUSED, "ConfigRefused", ERROR, "configuration",
            "Troupe would not start with this value",
            "Correct it.")
PROBLEM_ROW(CONFIG_IGNORED, "ConfigIgnored", WARNING, "configuration",
            "a value, key or file has no effect, or not the intended one",
            "Correct it, or remove it.")
PROBLEM_ROW(REQUIREMENT_MISSING, "RequirementMissing", ERROR, "machine",
            "root access or a package is missing, or a port is in use",
            "Type the command that the message names.")
PROBLEM_ROW(KERNEL_OLD, "KernelOld", WARNING, "machine",
            "the kernel is older than 6.1",
            "Use a later one.")
PROBLEM_ROW(SELINUX_ENFORCING, "SELinuxEnforcing", WARNING, "machine",
            "SELinux is enforcing, and Troupe has no policy for it",
            "If something is denied, `sudo ausearch -m avc` shows what.")
PROBLEM_ROW(RUNTIME_UNREACHABLE, "RuntimeUnreachable", ERROR, "runtime",
            "containerd does not answer: {cause}",
            "See {path}/troupe.log.")
PROBLEM_ROW(NOT_TESTED, "NotTested", WARNING, "state and traffic",
            "not tested, because {cause}",
            "Type `troupe check` on a running master.")
PROBLEM_ROW(NO_NODES, "NoNodes", ERROR, "cluster",
            "it has no node",
            "Join one.")
PROBLEM_ROW(NODE_NOT_COMPARED, "NodeNotCompared", WARNING, "node",
            "not compared with the API: {cause}",
            "Check again when all nodes run the same release.")
PROBLEM_ROW(NODE_DIFFERS, "NodeDiffers", ERROR, "node",
            "does not agree with the API after {value} s (differences: {object})",
            "Restart Troupe there: that writes all anew, and its pods go on running.")
PROBLEM_ROW(TEST_POD_FAILED, "TestPodFailed", ERROR, "node",
            "a test pod does not run: {cause}",
            "The node's log shows more.")
PROBLEM_ROW(TRAFFIC_BLOCKED, "TrafficBlocked", ERROR, "node",
            "{object}: no answer in {value} s",
            "Check the node's firewall.")
PROBLEM_ROW(TEST_PODS_LEFT, "TestPodsLeft", ERROR, "cleanup",
            "the test pods were not deleted: {cause}",
            "The next check deletes them.")
