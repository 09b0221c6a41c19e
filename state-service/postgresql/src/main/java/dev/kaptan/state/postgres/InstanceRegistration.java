package dev.kaptan.state.postgres;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Optional;
import java.util.UUID;

/**
 * An instance's name and leadership, which it keeps by heartbeats. They are rows and not locks,
 * because a pooler may give a session to another client after each transaction.
 */
final class InstanceRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(InstanceRegistration.class);

    /** An instance is considered gone after this many intervals without a heartbeat. */
    static final int MAX_MISSED_HEARTBEATS = 5;

    private final PostgresDatabase database;
    private final ClusterRepository clusters;
    private final MemberRepository members;
    private final LeaseRepository leases;
    private final MemberRow self;
    private final UUID run = UUID.randomUUID();
    private final long silenceMillis;

    InstanceRegistration(PostgresDatabase database, MemberRow self) {
        this.database = database;
        this.clusters = database.repository(ClusterRepository.class);
        this.members = database.repository(MemberRepository.class);
        this.leases = database.repository(LeaseRepository.class);
        this.self = self;
        this.silenceMillis = database.settings().pollInterval().toMillis() * MAX_MISSED_HEARTBEATS;
    }

    /**
     * Keeps or claims the name, and becomes the leader if there is none.
     *
     * @param first whether this instance has just started or reconnected
     */
    PostgresClusterStatus heartbeat(boolean first) throws DuplicateInstanceNameException {
        return database.write(() ->
                        members.beat(self.id(), self.name(), self.address(), run, silenceMillis)
                                ? Optional.of(elect(first))
                                : Optional.<PostgresClusterStatus>empty())
                .orElseThrow(() -> new DuplicateInstanceNameException(self.name()));
    }

    /**
     * A new leader renews all leases, because their holders may have been unable to, and a crash
     * may have lost renewals. So a leader that has lost the database begins a new term.
     */
    private PostgresClusterStatus elect(boolean first) {
        var cluster = clusters.read();
        long leader = cluster.leader();
        var live = members.live(silenceMillis).stream().map(MemberRow::member).toList();
        boolean vacant =
                leader == self.id() ? first : live.stream().noneMatch(each -> each.id() == leader);
        if (vacant && clusters.becomeLeader(self.id(), cluster.term())) {
            leases.renewAll();
            members.removeSilent(silenceMillis);
            LOG.info("became leader of the instances on schema {}", database.settings().schema());
        }
        var current = vacant ? clusters.read() : cluster;
        return new PostgresClusterStatus(current.term(), current.leader(), live);
    }

    /** Deregisters this instance so that the others need not wait for a timeout. */
    void leave() {
        database.write(() -> {
            members.remove(run);
            clusters.resign(self.id());
            return true;
        });
    }
}
