package dev.kaptan.network.dns;

import com.google.re2j.Pattern;

import dev.kaptan.network.dns.Corefile.Directive;

import org.jspecify.annotations.Nullable;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

import java.util.ArrayList;
import java.util.List;

/**
 * A <a href="https://coredns.io/plugins/template/">template</a> of CoreDNS that gives all matching
 * names the same addresses or the same alias, which is how it serves a wildcard host.
 *
 * @param matches none stands for all names in the zones
 * @param alias the target of a CNAME, or null
 */
record NameTemplate(
        int type,
        List<Name> zones,
        List<Pattern> matches,
        List<Record> addresses,
        @Nullable Name alias) {

    private static final java.util.regex.Pattern ANSWER =
            java.util.regex.Pattern.compile(
                    "\\{\\{ *\\.Name *}}\\.?(?: +\\d+)?(?: +IN)? +(A|AAAA|CNAME) +([-\\w.:]+)");

    /**
     * @throws IllegalArgumentException if it computes its responses, or is malformed
     */
    static NameTemplate parse(Directive template) {
        var arguments = template.arguments();
        if (arguments.size() < 2 || Type.value(arguments.get(1)) < 0) {
            throw new IllegalArgumentException("expected CLASS TYPE [ZONE...]");
        }
        var matches = new ArrayList<Pattern>();
        var addresses = new ArrayList<Record>();
        Name alias = null;
        for (var line : template.block()) {
            var answer = ANSWER.matcher(String.join(" ", line.arguments()));
            if (line.name().equals("match")) {
                line.arguments().forEach(each -> matches.add(NameRewrite.compile(each)));
            } else if (line.name().equals("answer") && answer.matches()) {
                var address = DnsRecords.parseAddress(answer.group(2));
                if (answer.group(1).equals("CNAME")) {
                    alias = DnsRecords.name(answer.group(2));
                } else if (address == null) {
                    throw new IllegalArgumentException(answer.group(2) + " is not an IP address");
                } else {
                    addresses.add(DnsRecords.address(Name.root, address));
                }
            } else if (!line.toString().matches("fallthrough.*|upstream.*|rcode NOERROR")) {
                throw new IllegalArgumentException(line + " is not supported");
            }
        }
        return new NameTemplate(
                Type.value(arguments.get(1)),
                arguments.stream().skip(2).map(DnsRecords::name).toList(),
                matches,
                addresses,
                alias);
    }

    boolean covers(Name name) {
        var text = name.canonicalize().toString();
        return (zones.isEmpty() || zones.stream().anyMatch(name::subdomain))
                && (matches.isEmpty()
                        || matches.stream().anyMatch(each -> each.matcher(text).find()));
    }

    boolean isFor(int questionType) {
        return type == Type.ANY || type == questionType;
    }
}
