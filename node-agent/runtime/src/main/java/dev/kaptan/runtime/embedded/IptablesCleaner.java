package dev.kaptan.runtime.embedded;

import dev.kaptan.service.ProcessResult;
import dev.kaptan.service.Program;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds and removes an engine's rules in the host's firewall. */
record IptablesCleaner(Path iptables) {

    /** A token of {@code iptables -S} output, which quotes tokens that contain spaces. */
    private static final Pattern TOKEN = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"|(\\S+)");

    /** The portmap plugin's chain that jumps to the host port chain of each sandbox. */
    private static final String PORTS = "CNI-HOSTPORT-DNAT";

    private static final List<String> PORT_CHAINS =
            List.of(PORTS, "CNI-HOSTPORT-SETMARK", "CNI-HOSTPORT-MASQ");

    /** Removes every rule for an interface. Idempotent. */
    void removeDevice(String name) {
        for (var table : List.of("filter", "nat")) {
            remove(table, rule -> rule.contains(name));
        }
    }

    /**
     * Removes the portmap plugin's rules for these sandboxes. Also removes the plugin's shared
     * chains if no host port remains.
     */
    void removePorts(List<String> sandboxes) {
        for (var rule : remove("nat", rule -> isOf(rule, sandboxes))) {
            removeChain(rule.getLast());
        }
        var chain = run("nat", "-S", List.of(PORTS));
        if (chain.succeeded() && chain.lines().size() == 1) {
            remove("nat", rule -> PORT_CHAINS.contains(rule.getLast()));
            PORT_CHAINS.forEach(this::removeChain);
        }
    }

    private static boolean isOf(List<String> rule, List<String> sandboxes) {
        return rule.getFirst().equals(PORTS)
                && rule.stream().anyMatch(word -> sandboxes.stream().anyMatch(word::contains));
    }

    private void removeChain(String name) {
        run("nat", "-F", List.of(name));
        run("nat", "-X", List.of(name));
    }

    private List<List<String>> remove(String table, Predicate<List<String>> which) {
        var rules =
                run(table, "-S", List.of()).lines().stream()
                        .filter(line -> line.startsWith("-A "))
                        .map(line -> tokenize(line.substring("-A ".length())))
                        .filter(which)
                        .toList();
        rules.forEach(rule -> run(table, "-D", rule));
        return rules;
    }

    static List<String> tokenize(String line) {
        return TOKEN.matcher(line).results().map(IptablesCleaner::token).toList();
    }

    private static String token(MatchResult found) {
        return found.group(1) == null ? found.group(2) : found.group(1).replaceAll("\\\\(.)", "$1");
    }

    private ProcessResult run(String table, String verb, List<String> rule) {
        var command = new ArrayList<>(List.of(iptables.toString(), "-w", "10", "-t", table, verb));
        command.addAll(rule);
        return Program.of(command).run();
    }
}
