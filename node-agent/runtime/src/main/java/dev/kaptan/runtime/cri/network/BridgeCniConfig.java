package dev.kaptan.runtime.cri.network;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.linux.Rootless;
import dev.kaptan.runtime.address.PodCidrs;

import java.util.List;
import java.util.Objects;

/** Generates the bridge's CNI network configuration list (CNI specification 1.0, section 1). */
final class BridgeCniConfig {

    private static final ObjectMapper JSON = new ObjectMapper();

    private BridgeCniConfig() {}

    /**
     * Returns the configuration. It enables hairpin mode, so that a Pod can reach itself through a
     * Service, and omits masquerading, which costs a dozen iptables calls per sandbox.
     */
    static String text(String node, CniSettings.Bridge settings, PodCidrs podCidr) {
        var ranges = JSON.createArrayNode();
        var routes = JSON.createArrayNode();
        for (var own : podCidr.ranges()) {
            var subnet = Objects.requireNonNull(settings.clusterCidr().of(own.family()));
            long size = 1L << Math.min(own.address().bits() - own.prefix(), Integer.SIZE);
            ranges.addArray()
                    .addObject()
                    .put("subnet", subnet.toString())
                    .put("gateway", subnet.at(1).toString())
                    .put("rangeStart", own.at(2).toString())
                    .put("rangeEnd", own.at(size - 2).toString());
            routes(subnet).forEach(each -> routes.addObject().put("dst", each));
        }
        return """
        {
          "cniVersion": "0.4.0",
          "name": %s,
          "plugins": [
            {
              "type": "bridge",
              "bridge": "%s",
              "isGateway": true,
              "hairpinMode": true,%s
              "ipam": {
                "type": "host-local",
                "dataDir": %s,
                "ranges": %s,
                "routes": %s
              }
            },
            {
              "type": "portmap",
              "capabilities": {"portMappings": true}
            }
          ]
        }
        """
                .formatted(
                        quoted("kaptan-" + node),
                        settings.bridge(),
                        Rootless.isEntered() ? " \"mtu\": " + Rootless.MTU + "," : "",
                        quoted(settings.addressDirectory().toString()),
                        ranges,
                        routes);
    }

    /**
     * Returns the destinations that a Pod sends to the gateway. IPv6 has nothing like proxy ARP for
     * the Pods of other hosts, so two halves override the subnet's on-link route. The gateway's
     * half is last, because a new route's gateway must be on-link.
     */
    private static List<String> routes(IpPrefix subnet) {
        int half = subnet.prefix() + 1;
        return subnet.family() == IpFamily.IPV4
                ? List.of("0.0.0.0/0")
                : List.of(
                        "::/0",
                        subnet.subnet(half, 1).toString(),
                        subnet.subnet(half, 0).toString());
    }

    /**
     * Returns {@code own} with the plugins that add-ons have chained to the bridge in {@code
     * existing}, or just {@code own} if that is damaged. Returns {@code existing} if it is current.
     */
    static String keepingChainedPlugins(String own, String existing) {
        try {
            var found = JSON.readTree(existing);
            if (!found.path("plugins").path(0).path("type").asText().equals("bridge")) {
                return own;
            }
            var merged = (ObjectNode) JSON.readTree(own);
            ArrayNode plugins = found.get("plugins").deepCopy();
            plugins.set(0, merged.get("plugins").get(0));
            merged.set("plugins", plugins);
            return merged.equals(found) ? existing : merged.toPrettyString();
        } catch (JsonProcessingException damaged) {
            return own;
        }
    }

    private static String quoted(String text) {
        try {
            return JSON.writeValueAsString(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("failed to serialize a string as JSON", e);
        }
    }
}
