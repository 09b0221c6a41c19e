package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.DomainNameValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

/** Validates a Pod's DNS settings and host aliases as upstream does. */
final class PodDnsValidation {

    private static final int MAX_NAMESERVERS = 3;
    private static final int MAX_SEARCHES = 32;
    private static final int MAX_SEARCH_LIST_LENGTH = 2048;

    private PodDnsValidation() {}

    static void validate(Field spec) {
        Field config = spec.get("dnsConfig");
        Field servers = config.get("nameservers");
        if (spec.get("dnsPolicy").is("None")) {
            if (config.isSet()) {
                servers.require(
                        "must provide at least one DNS nameserver when `dnsPolicy` is None");
            } else {
                config.required("must provide `dnsConfig` when `dnsPolicy` is None");
            }
        }
        servers.invalidIf(
                servers.size() > MAX_NAMESERVERS, "must not have more than 3 nameservers");
        servers.items().forEach(server -> server.check(IpFields::address));
        validateSearches(config.get("searches"));
        for (Field option : config.get("options").items()) {
            option.requiredIf(option.get("name").isEmpty(), "must not be empty");
        }
        for (Field alias : spec.get("hostAliases").items()) {
            alias.get("ip").check(IpFields::address);
            alias.get("hostnames")
                    .items()
                    .forEach(name -> name.check(NameValidation::dnsSubdomain));
        }
    }

    private static void validateSearches(Field searches) {
        searches.invalidIf(
                searches.size() > MAX_SEARCHES, "must not have more than 32 search paths");
        searches.items().forEach(domain -> domain.check(DomainNameValidation::searchDomain));
        searches.invalidIf(
                String.join(" ", searches.texts()).length() > MAX_SEARCH_LIST_LENGTH,
                "must not have more than 2048 characters (including spaces) in the search"
                        + " list");
    }
}
