package dev.kaptan.state;

import dev.kaptan.state.ratis.RatisSettings;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Validates and converts the peer-related properties. */
final class PeerSettingsFactory {

    private static final String ALL_OR_NONE =
            "set all of peer-tls.certificate, peer-tls.key, peer-tls.ca or none";

    /** The placeholder peer address of a member that has no peer port. */
    private static final String PLACEHOLDER_ADDRESS = "localhost:2380";

    private PeerSettingsFactory() {}

    /** Returns the initial members, in the configured order. */
    static List<RatisSettings.Peer> members(StateProperties properties) {
        var initial = properties.initialCluster();
        if (initial != null && !initial.isBlank()) {
            return parseInitialCluster(properties, initial);
        }
        if (properties.initialClusterState() == StateProperties.InitialClusterState.EXISTING) {
            throw invalidInitialCluster(
                    "is missing; list the existing members and this one, as printed by etcdctl"
                            + " member add");
        }
        return List.of(new RatisSettings.Peer(properties.name(), ownAddress(properties)));
    }

    static RatisSettings.@Nullable TransportSettings transport(StateProperties properties) {
        var listen = properties.peerListen();
        if (listen == null) {
            return null;
        }
        var address = StateSettingsFactory.address("peer-listen", listen);
        var tls = tls(properties.peerTls());
        if (tls == null && !properties.allowAnonymous()) {
            throw StateSettingsFactory.unprotected(
                    "peer-tls.ca", listen, "peer-tls.certificate and peer-tls.key");
        }
        return new RatisSettings.TransportSettings(address, tls, properties.electionTimeout());
    }

    private static List<RatisSettings.Peer> parseInitialCluster(
            StateProperties properties, String initial) {
        var members = new ArrayList<RatisSettings.Peer>();
        for (var item : initial.split(",", -1)) {
            members.add(member(properties, item.strip()));
        }
        if (members.stream().map(RatisSettings.Peer::name).distinct().count() < members.size()
                || members.stream().map(RatisSettings.Peer::address).distinct().count()
                        < members.size()) {
            throw invalidInitialCluster("lists a member or an address twice; each must be unique");
        }
        if (members.stream().noneMatch(each -> each.name().equals(properties.name()))) {
            throw invalidInitialCluster(
                    "has no member '%s'; add %s=http://HOST:PORT, or set kaptan.state.name"
                            .formatted(properties.name(), properties.name()));
        }
        if (properties.peerListen() == null) {
            throw new InvalidSettingException(
                    "peer-listen",
                    "is missing; set the host:port on which peers reach this member");
        }
        return members;
    }

    private static RatisSettings.Peer member(StateProperties properties, String item) {
        int equals = item.indexOf('=');
        try {
            var url = URI.create(item.substring(equals + 1));
            if (equals > 0 && url.getHost() != null && url.getPort() > 0) {
                requireScheme(properties, item, url);
                return new RatisSettings.Peer(
                        item.substring(0, equals), url.getHost() + ":" + url.getPort());
            }
        } catch (IllegalArgumentException e) {
            throw invalidMember(item);
        }
        throw invalidMember(item);
    }

    private static void requireScheme(StateProperties properties, String item, URI url) {
        var scheme = properties.peerTls().certificate() == null ? "http" : "https";
        if (!scheme.equals(url.getScheme())) {
            throw invalidInitialCluster(
                    "'%s' has to begin with %s:// %s peer-tls.certificate"
                            .formatted(item, scheme, scheme.equals("http") ? "without" : "with"));
        }
    }

    private static String ownAddress(StateProperties properties) {
        var listen = properties.peerListen();
        if (listen == null) {
            return PLACEHOLDER_ADDRESS;
        }
        var address = StateSettingsFactory.address("peer-listen", listen);
        if (!address.isUnresolved() && address.getAddress().isAnyLocalAddress()) {
            throw invalidInitialCluster(
                    "is missing; peer-listen is a wildcard address, so specify the address at which peers reach this member: %s=http://HOST:%d"
                            .formatted(properties.name(), address.getPort()));
        }
        return listen;
    }

    private static RatisSettings.@Nullable PeerTls tls(StateProperties.PeerTls tls) {
        if (tls.certificate() == null && tls.key() == null && tls.ca() == null) {
            return null;
        }
        return new RatisSettings.PeerTls(
                StateSettingsFactory.requireReadable(
                        "peer-tls.certificate", tls.certificate(), ALL_OR_NONE),
                StateSettingsFactory.requireReadable("peer-tls.key", tls.key(), ALL_OR_NONE),
                StateSettingsFactory.requireReadable("peer-tls.ca", tls.ca(), ALL_OR_NONE));
    }

    private static InvalidSettingException invalidMember(String item) {
        return invalidInitialCluster(
                "'"
                        + item
                        + "' is not a valid member; use a comma-separated list of"
                        + " NAME=http://HOST:PORT");
    }

    private static InvalidSettingException invalidInitialCluster(String advice) {
        return new InvalidSettingException("initial-cluster", advice);
    }
}
