package dev.kaptan.api.engine.extension.metrics;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

/**
 * CPU and memory usage.
 *
 * @param cpuNanoCores billionths of a CPU
 */
record ResourceUsage(long cpuNanoCores, long memoryBytes) {
    private static final String[] CPU = {"n", "u", "m", ""};
    private static final String[] MEMORY = {"", "Ki", "Mi", "Gi", "Ti"};

    static final ResourceUsage ZERO = new ResourceUsage(0, 0);

    ResourceUsage plus(ResourceUsage other) {
        return new ResourceUsage(
                cpuNanoCores + other.cpuNanoCores, memoryBytes + other.memoryBytes);
    }

    String cpu() {
        return shortest(cpuNanoCores, 1000, CPU);
    }

    String memory() {
        return shortest(memoryBytes, 1024, MEMORY);
    }

    /** Formats a quantity like upstream, with the largest unit that leaves no fraction. */
    private static String shortest(long amount, int step, String[] units) {
        int unit = 0;
        while (amount != 0 && amount % step == 0 && unit < units.length - 1) {
            amount /= step;
            unit++;
        }
        return amount == 0 ? "0" : amount + units[unit];
    }

    ObjectNode json() {
        return Json.object().put("cpu", cpu()).put("memory", memory());
    }
}
