package dev.kaptan.robustness.nemesis;

/** A temporary failure, or an operator action at an inconvenient time. */
public enum Fault {
    /** Kills the member with SIGKILL. It restarts when the fault ends. */
    KILL(FaultRequirement.NOTHING),
    /** Kills all members simultaneously with SIGKILL, as in a power failure. */
    KILL_ALL(FaultRequirement.NOTHING),
    /** SIGSTOP: the process exists but does not respond. */
    PAUSE(FaultRequirement.NOTHING),
    /**
     * Cuts the links with other members or the database, in both directions. Clients still reach
     * the member.
     */
    ISOLATE(FaultRequirement.LINKS),
    /** The member receives nothing from the others, but they receive from it. */
    DEAFEN(FaultRequirement.LINKS),
    /** The member receives from the others, but they receive nothing from it. */
    SILENCE(FaultRequirement.LINKS),
    /** Cuts the links with clients only. */
    CUT_CLIENTS(FaultRequirement.NOTHING),
    /** Delays all traffic of the member. */
    SLOW_LINKS(FaultRequirement.LINKS),
    /** Closes all connections once. */
    RESET_CONNECTIONS(FaultRequirement.NOTHING),
    DEFRAGMENT(FaultRequirement.NOTHING),
    /** Reads a snapshot. */
    SNAPSHOT(FaultRequirement.NOTHING),
    /** Compacts the whole history. */
    COMPACT(FaultRequirement.NOTHING),
    /** Transfers leadership to this member, or away from it if it is the leader. */
    MOVE_LEADER(FaultRequirement.QUORUM),
    /** Deletes the member with its data and adds a new one, which receives a snapshot. */
    REPLACE(FaultRequirement.QUORUM),
    /** Changes the member's peer URL through the others and restarts it there. */
    RELOCATE(FaultRequirement.QUORUM),
    /** Fills the member's disk completely. */
    FULL_DISK(FaultRequirement.DISKS),
    /** Freezes the member's file system repeatedly. */
    SLOW_DISK(FaultRequirement.DISKS),
    /** Kills the database with SIGKILL. */
    KILL_DATABASE(FaultRequirement.DATABASE),
    /** Freezes the database. */
    PAUSE_DATABASE(FaultRequirement.DATABASE);

    private final FaultRequirement requirement;

    Fault(FaultRequirement requirement) {
        this.requirement = requirement;
    }

    public FaultRequirement requirement() {
        return requirement;
    }

    /** The precondition for injecting a fault. */
    public enum FaultRequirement {
        NOTHING("nothing"),
        LINKS("several members, or a database that the run starts"),
        QUORUM("several members that elect a leader"),
        DISKS("permission to mount a file system for each member"),
        DATABASE("a database that the run starts");

        private final String text;

        FaultRequirement(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
