package dev.kaptan.runtime.cri.network;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.kaptan.helpers.net.Ipv4Cidr;

/** Generates the bridge's CNI network configuration list (CNI specification 1.0, section 1). */
final class BridgeCniConfig {

    private static final ObjectMapper JSON = new ObjectMapper();

    private BridgeCniConfig() {}

    /**
     * Returns the configuration. It enables hairpin mode, so that a Pod can reach itself through a
     * Service, and omits masquerading, which costs a dozen iptables calls per sandbox.
     */
    static String text(String node, CniSettings.Bridge settings, Ipv4Cidr podCidr) {
        return """
        {
          "cniVersion": "0.4.0",
          "name": %s,
          "plugins": [
            {
              "type": "bridge",
              "bridge": "%s",
              "isGateway": true,
              "hairpinMode": true,
              "ipam": {
                "type": "host-local",
                "dataDir": %s,
                "ranges": [[{
                  "subnet": "%s",
                  "gateway": "%s",
                  "rangeStart": "%s",
                  "rangeEnd": "%s"
                }]],
                "routes": [{"dst": "0.0.0.0/0"}]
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
                        quoted(settings.addressDirectory().toString()),
                        settings.clusterCidr(),
                        settings.clusterCidr().gateway(),
                        podCidr.first().plus(2),
                        podCidr.first().plus(podCidr.size() - 2));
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
