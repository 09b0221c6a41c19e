package dev.kaptan.state.postgres;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.relational.core.mapping.Table;

/** A stored alarm, auth or token command that is delivered to every instance. */
@Table("announcement")
record BroadcastCommandRow(
        @Id @Embedded(onEmpty = Embedded.OnEmpty.USE_NULL) AnnouncementId place, byte[] command) {

    /** The log entry that the command belongs to, and its position within that entry. */
    record AnnouncementId(long batch, int ordinal) {}
}
