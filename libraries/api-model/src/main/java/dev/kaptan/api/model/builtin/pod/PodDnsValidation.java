package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.builtin.service.IpLiterals;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** What upstream asks of how a Pod resolves names: its DNS settings and its hosts file. */
final class PodDnsValidation {

    private static final int MOST_SERVERS = 3;
    private static final int MOST_SEARCHES = 32;
    private static final int LONGEST_SEARCHES = 2048;

    private PodDnsValidation() {}

    static void validate(JsonNode spec, String path, FieldErrors errors) {
        JsonNode config = spec.path("dnsConfig");
        String place = path + ".dnsConfig";
        JsonNode servers = config.path("nameservers");
        if (spec.path("dnsPolicy").asString("").equals("None")) {
            if (!config.isObject()) {
                errors.required(place, "must provide `dnsConfig` when `dnsPolicy` is None");
            } else if (servers.isEmpty()) {
                errors.required(
                        place + ".nameservers",
                        "must provide at least one DNS nameserver when `dnsPolicy` is None");
            }
        }
        if (servers.size() > MOST_SERVERS) {
            errors.invalidValue(
                    place + ".nameservers", servers, "must not have more than 3 nameservers");
        }
        for (int i = 0; i < servers.size(); i++) {
            address(servers.get(i).asString(""), place + ".nameservers[" + i + "]", errors);
        }
        searches(config.path("searches"), place + ".searches", errors);
        List<ObjectNode> options = Json.objectsAt(config, "options");
        for (int i = 0; i < options.size(); i++) {
            if (options.get(i).path("name").asString("").isEmpty()) {
                errors.required(place + ".options[" + i + "]", "must not be empty");
            }
        }
        aliases(Json.objectsAt(spec, "hostAliases"), path + ".hostAliases", errors);
    }

    private static void searches(JsonNode searches, String path, FieldErrors errors) {
        if (searches.size() > MOST_SEARCHES) {
            errors.invalidValue(path, searches, "must not have more than 32 search paths");
        }
        int length = searches.size() - 1;
        for (int i = 0; i < searches.size(); i++) {
            String domain = searches.get(i).asString("");
            length += domain.length();
            errors.invalid(path + "[" + i + "]", domain, DomainNameValidation.searched(domain));
        }
        if (length > LONGEST_SEARCHES) {
            errors.invalidValue(
                    path,
                    searches,
                    "must not have more than 2048 characters (including spaces) in the search"
                            + " list");
        }
    }

    private static void aliases(List<ObjectNode> aliases, String path, FieldErrors errors) {
        for (int i = 0; i < aliases.size(); i++) {
            String place = path + "[" + i + "]";
            address(aliases.get(i).path("ip").asString(""), place + ".ip", errors);
            JsonNode names = aliases.get(i).path("hostnames");
            for (int j = 0; j < names.size(); j++) {
                String name = names.get(j).asString("");
                errors.invalid(place + ".hostnames[" + j + "]", name, NameValidation.dnsSubdomain(name));
            }
        }
    }

    private static void address(String address, String path, FieldErrors errors) {
        if (!IpLiterals.valid(address)) {
            errors.invalid(path, address, IpLiterals.OBJECTION);
        }
    }
}
