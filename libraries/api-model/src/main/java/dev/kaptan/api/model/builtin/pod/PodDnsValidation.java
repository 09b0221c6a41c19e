package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.IpFields;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Validates a Pod's DNS settings and host aliases as upstream does. */
final class PodDnsValidation {

    private static final int MAX_NAMESERVERS = 3;
    private static final int MAX_SEARCHES = 32;
    private static final int MAX_SEARCH_LIST_LENGTH = 2048;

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
        if (servers.size() > MAX_NAMESERVERS) {
            errors.invalidValue(
                    place + ".nameservers", servers, "must not have more than 3 nameservers");
        }
        for (int i = 0; i < servers.size(); i++) {
            validateAddress(servers.get(i).asString(""), place + ".nameservers[" + i + "]", errors);
        }
        validateSearches(config.path("searches"), place + ".searches", errors);
        List<ObjectNode> options = Json.objectsAt(config, "options");
        for (int i = 0; i < options.size(); i++) {
            if (options.get(i).path("name").asString("").isEmpty()) {
                errors.required(place + ".options[" + i + "]", "must not be empty");
            }
        }
        validateHostAliases(Json.objectsAt(spec, "hostAliases"), path + ".hostAliases", errors);
    }

    private static void validateSearches(JsonNode searches, String path, FieldErrors errors) {
        if (searches.size() > MAX_SEARCHES) {
            errors.invalidValue(path, searches, "must not have more than 32 search paths");
        }
        int length = searches.size() - 1;
        for (int i = 0; i < searches.size(); i++) {
            String domain = searches.get(i).asString("");
            length += domain.length();
            errors.invalid(path + "[" + i + "]", domain, DomainNameValidation.searchDomain(domain));
        }
        if (length > MAX_SEARCH_LIST_LENGTH) {
            errors.invalidValue(
                    path,
                    searches,
                    "must not have more than 2048 characters (including spaces) in the search"
                            + " list");
        }
    }

    private static void validateHostAliases(
            List<ObjectNode> aliases, String path, FieldErrors errors) {
        for (int i = 0; i < aliases.size(); i++) {
            String place = path + "[" + i + "]";
            validateAddress(aliases.get(i).path("ip").asString(""), place + ".ip", errors);
            JsonNode names = aliases.get(i).path("hostnames");
            for (int j = 0; j < names.size(); j++) {
                String name = names.get(j).asString("");
                errors.invalid(
                        place + ".hostnames[" + j + "]", name, NameValidation.dnsSubdomain(name));
            }
        }
    }

    private static void validateAddress(String address, String path, FieldErrors errors) {
        errors.invalid(path, address, IpFields.address(address));
    }
}
