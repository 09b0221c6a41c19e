package dev.kaptan.robustness.nemesis;

/** A fault to inject: a temporary failure, or an operator action while the store is under load. */
public enum Fault {
    /** Kills the member with SIGKILL. It restarts when the fault ends. */
    KILL(FaultRequirement.NOTHING),
    /** Kills all members simultaneously with SIGKILL, as in a power failure. */
    KILL_ALL(FaultRequirement.NOTHING),
    /** Pauses the member with SIGSTOP. */
    PAUSE(FaultRequirement.NOTHING),
    /**
     * Cuts the member off from its peers or database, in both directions. Clients still reach it.
     */
    ISOLATE(FaultRequirement.LINKS),
    /** Blocks traffic from peers or the database to the member, but not the other way. */
    DEAFEN(FaultRequirement.LINKS),
    /** Blocks traffic from the member to its peers or database, but not the other way. */
    SILENCE(FaultRequirement.LINKS),
    /** Cuts the member off from its clients only. */
    CUT_CLIENTS(FaultRequirement.NOTHING),
    /** Delays all traffic of the member. */
    SLOW_LINKS(FaultRequirement.LINKS),
    /** Closes all connections once. */
    RESET_CONNECTIONS(FaultRequirement.NOTHING),
    DEFRAGMENT(FaultRequirement.NOTHING),
    /** Downloads a snapshot through the Maintenance API. */
    SNAPSHOT(FaultRequirement.NOTHING),
    /** Compacts the whole history. */
    COMPACT(FaultRequirement.NOTHING),
    /** Transfers leadership to the member, or away from it if it is the leader. */
    MOVE_LEADER(FaultRequirement.QUORUM),
    /** Deletes the member with its data and adds a new one, which receives a snapshot. */
    REPLACE(FaultRequirement.QUORUM),
    /** Changes the member's peer URL and restarts it at the new one. */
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
