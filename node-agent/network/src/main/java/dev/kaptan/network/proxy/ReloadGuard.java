package dev.kaptan.network.proxy;

import dev.kaptan.helpers.net.IpFamily;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Drops the new connections of Pods while NetworkPolicies exist and the cluster's table is missing,
 * as after {@code nft flush ruleset} (ADR 40). A flush spares a table that a process owns, but that
 * table ends with its process. So the cluster's table has no owner, and a detached {@code nft} owns
 * a second one, which passes only what the first has marked just before.
 */
public final class ReloadGuard implements NftRuleSource {

    private static final Duration CHECK_PERIOD = Duration.ofSeconds(30);
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(5);

    private static final List<String> HOOKS = List.of("forward", "input");

    /**
     * The owner reads commands from a named pipe, which it also has open for writing, so that it
     * never reads an end. The first argument is the table.
     */
    private static final String FUNCTIONS =
            """
            table=$1 pipe=/run/kaptan-guard-$(stat -Lc %i /proc/self/ns/net)-$1
            has() { nft list table inet "$table" 2>/dev/null | grep -qF "$1"; }
            lacks() { ! has "$1"; }
            soon() { n=0; until "$@"; do [ $((n += 1)) -le 100 ] || return 1; sleep 0.03; done; }
            end() { [ ! -p "$pipe" ] || { echo quit 1<>"$pipe"; rm -f "$pipe"; }; soon lacks table; }
            """;

    /** The further arguments are the commands, on one line, and a text that they leave behind. */
    private static final String HOLD =
            FUNCTIONS
                    + """
                    has "$3" && exit
                    if lacks table; then
                        end; mkdir -p /run; mkfifo -m 600 "$pipe" || exit
                        exec 3<>"$pipe"
                        (cd /; HOME=/nonexistent exec setsid nft -i <&3 >/dev/null 2>&1 3<&-) &
                    fi
                    [ -p "$pipe" ] && echo "$2" 1<>"$pipe" && soon has "$3" && exit
                    has table || end
                    exit 1
                    """;

    private final PrivilegedHostAccess host;
    private final ProxySettings settings;
    private final BooleanSupplier hasPolicies;
    private final InstantSource clock;
    private final Marking marking;

    /** An earlier agent may have left the table. */
    private boolean mayExist = true;

    private boolean wanted;
    private List<String> held = List.of();
    private Instant nextCheck = Instant.MIN;
    private volatile boolean failed;

    public ReloadGuard(
            PrivilegedHostAccess host,
            ProxySettings settings,
            BooleanSupplier hasPolicies,
            InstantSource clock) {
        this.host = host;
        this.settings = settings;
        this.hasPolicies = hasPolicies;
        this.clock = clock;
        // Each cluster of a host has priorities of its own, so that none marks for another.
        this.marking = new Marking(-1000 - 3 * Math.floorMod(settings.table().hashCode(), 100_000));
    }

    /** The chains of the cluster's table that set the mark before a priority and clear it after. */
    private record Marking(int priority) implements NftObject {

        private static final String CHAIN =
                """
                chain guard_%1$s_%2$s {
                  type filter hook %1$s priority %3$d
                  ct state established,related accept
                  ip saddr != @pods ip daddr != @pods accept
                  meta mark set meta mark %4$s
                }
                """;

        @Override
        public String name() {
            return "guard";
        }

        @Override
        public String create(String table) {
            var clear = "and 0x%x".formatted(~Integer.decode(HostFirewall.MARK));
            return HOOKS.stream()
                    .map(hook ->
                            CHAIN.formatted(hook, "mark", priority - 1, "or " + HostFirewall.MARK)
                                    + CHAIN.formatted(hook, "clear", priority + 1, clear))
                    .collect(Collectors.joining("", "table " + table + " {\n", "}\n"));
        }

        @Override
        public String remove(String table) {
            return HOOKS.stream()
                    .map(hook ->
                            "delete chain %1$s guard_%2$s_mark\ndelete chain %1$s guard_%2$s_clear\n"
                                    .formatted(table, hook))
                    .collect(Collectors.joining());
        }

        @Override
        public int rank() {
            return 0;
        }
    }

    /** Ends the owner, if there is one. Returns whether its table is gone. */
    static boolean remove(PrivilegedHostAccess host, String serviceTable, IpFamily family)
            throws InterruptedException {
        var table = table(serviceTable, family);
        return host.endDetached(table)
                && host.run(List.of("sh", "-c", FUNCTIONS + "end", "sh", table));
    }

    /** Removes what keeps the owners of both IP families running, for {@link #remove} elsewhere. */
    public static void endOwners(PrivilegedHostAccess host, String serviceTable) {
        for (var family : IpFamily.values()) {
            host.endDetached(table(serviceTable, family));
        }
    }

    private static String table(String serviceTable, IpFamily family) {
        return serviceTable + family.select("_guard", "_guard_v6");
    }

    /** Returns why a firewall's reload would lift the policies, or null. */
    public @Nullable String problem() {
        return failed
                ? "a firewall's reload would lift it, because nft cannot own a table. That needs"
                        + " Linux 5.12 and nft 0.9.9"
                : null;
    }

    @Override
    public void start(Runnable onChange) {}

    @Override
    public boolean ready() {
        return true;
    }

    /** The marks begin before the guard and end after it, because it would drop everything. */
    @Override
    public Map<String, List<NftElementClaim>> drainChanges() throws InterruptedException {
        wanted = hasPolicies.getAsBoolean();
        if (!wanted && mayExist) {
            mayExist = !remove(host, settings.table(), settings.family());
            held = List.of();
        }
        return Map.of(
                "/guard",
                wanted || mayExist
                        ? List.of(new NftElementClaim("guard", List.of(), Set.of(marking)))
                        : List.of());
    }

    @Override
    public void afterWrite(Set<String> bridges) throws InterruptedException {
        if (!wanted) {
            return;
        }
        var rules = rules(bridges);
        if (rules.equals(held) && clock.instant().isBefore(nextCheck)) {
            return;
        }
        var table = table(settings.table(), settings.family());
        var version = "rules %08x".formatted(rules.hashCode());
        mayExist = true;
        failed =
                !host.runDetached(
                        table,
                        List.of(
                                "sh",
                                "-c",
                                HOLD,
                                "sh",
                                table,
                                commands("inet " + table, rules, version),
                                version));
        held = rules;
        nextCheck = clock.instant().plus(failed ? RETRY_PERIOD : CHECK_PERIOD);
    }

    /**
     * The rule for the bridges covers forged and link-local sources, and the IP family that the
     * cluster lacks.
     */
    private List<String> rules(Set<String> bridges) {
        var family = settings.family();
        var rules = new ArrayList<String>();
        rules.add("ct state established,related accept");
        rules.add(NftSyntax.ACCEPT_NEIGHBOR_DISCOVERY);
        rules.add("iifname \"lo\" accept");
        if (settings.dualStack()) {
            rules.add("meta nfproto %s accept".formatted(family.select("ipv6", "ipv4")));
        }
        rules.add("meta mark and %s != 0 accept".formatted(HostFirewall.MARK));
        bridges.stream().sorted().forEach(name -> rules.add("iifname \"%s\" drop".formatted(name)));
        for (var side : List.of("saddr", "daddr")) {
            rules.add(
                    "%s %s %s drop"
                            .formatted(family.select("ip", "ip6"), side, settings.podNetwork()));
        }
        return rules;
    }

    private String commands(String table, List<String> rules, String version) {
        var commands = new ArrayList<String>();
        commands.add("add table %s { flags owner; }".formatted(table));
        commands.add("flush table " + table);
        for (var hook : HOOKS) {
            commands.add(
                    "add chain %1$s %2$s { type filter hook %2$s priority %3$d; }"
                            .formatted(table, hook, marking.priority()));
            rules.forEach(rule ->
                    commands.add(
                            "add rule %s %s %s comment \"%s\""
                                    .formatted(table, hook, rule, version)));
        }
        return String.join("; ", commands);
    }
}
