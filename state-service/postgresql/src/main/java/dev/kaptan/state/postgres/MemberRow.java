package dev.kaptan.state.postgres;

import dev.kaptan.state.log.LogStatus;

import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;

import java.util.List;

/**
 * A running instance.
 *
 * @param address its client URL; other instances communicate with it only through the database
 */
@Table("member")
record MemberRow(@Id long id, String name, String address) {

    LogStatus.Member member() {
        return new LogStatus.Member(id, name, address, List.of(address), false);
    }
}
