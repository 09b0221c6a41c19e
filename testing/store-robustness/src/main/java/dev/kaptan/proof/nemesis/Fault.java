package dev.kaptan.proof.nemesis;

/** A temporary failure, or an operator's action at a bad time. */
public enum Fault {
    /** kill -9; the member restarts at the end. */
    KILL(Need.NOTHING),
    /** kill -9 of all members at once, as in a power failure. */
    KILL_ALL(Need.NOTHING),
    /** SIGSTOP: the process exists but does not respond. */
    PAUSE(Need.NOTHING),
    /**
     * Cuts the links with other members or the database, in both directions. Clients still reach
     * the member.
     */
    ISOLATE(Need.LINKS),
    /** The member receives nothing from the others, but they receive from it. */
    DEAFEN(Need.LINKS),
    /** The member receives from the others, but they receive nothing from it. */
    SILENCE(Need.LINKS),
    /** Cuts the links with clients only. */
    CUT_CLIENTS(Need.NOTHING),
    /** Delays all traffic of the member. */
    SLOW_LINKS(Need.LINKS),
    /** Closes all connections once. */
    RESET_CONNECTIONS(Need.NOTHING),
    DEFRAGMENT(Need.NOTHING),
    /** Reads a snapshot. */
    SNAPSHOT(Need.NOTHING),
    /** Compacts the whole history. */
    COMPACT(Need.NOTHING),
    /** Transfers leadership to this member, or away from it if it leads. */
    MOVE_LEADER(Need.QUORUM),
    /** Deletes the member with its data and adds a new one, which receives a snapshot. */
    REPLACE(Need.QUORUM),
    /** Changes the member's peer URL through the others and restarts it there. */
    RELOCATE(Need.QUORUM),
    /** Fills the member's disk completely. */
    FULL_DISK(Need.DISKS),
    /** Freezes the member's file system again and again. */
    SLOW_DISK(Need.DISKS),
    /** kill -9 of the database. */
    KILL_DATABASE(Need.DATABASE),
    /** Freezes the database. */
    PAUSE_DATABASE(Need.DATABASE);

    private final Need need;

    Fault(Need need) {
        this.need = need;
    }

    public Need need() {
        return need;
    }

    /** What the fault requires. */
    public enum Need {
        NOTHING("nothing"),
        LINKS("several members, or a database that the run starts"),
        QUORUM("several members that elect a leader"),
        DISKS("the right to mount file systems, for every member one of its own"),
        DATABASE("a database that the run starts");

        private final String text;

        Need(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
