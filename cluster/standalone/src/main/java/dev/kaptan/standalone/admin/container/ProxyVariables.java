package dev.kaptan.standalone.admin.container;

import java.util.Map;
import java.util.TreeMap;

/** Passes the host's proxy settings on to containers. */
final class ProxyVariables {

    private static final String NAMES = "(?i)(https?|no)_proxy";
    private static final String ON_LOOPBACK =
            "(\\w+://)?([^@]*@)?(localhost|127\\.[\\d.]+)(:\\d+)?/?";

    private ProxyVariables() {}

    /** Omits a proxy on the host's loopback, which is another address in a container. */
    static Map<String, String> forContainers(Map<String, String> environment) {
        var variables = new TreeMap<>(environment);
        variables.keySet().removeIf(name -> !name.matches(NAMES));
        variables
                .entrySet()
                .removeIf(each ->
                        !each.getKey().equalsIgnoreCase("no_proxy")
                                && each.getValue().matches(ON_LOOPBACK));
        return variables;
    }
}
