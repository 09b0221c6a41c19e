package dev.kaptan.network.proxy;

/**
 * Size limits for one Service, which bound the load that it puts on a node (ADR 23). Each limit is
 * divided equally among the Service's ports.
 *
 * @param ports the number of Service ports
 */
record ServiceLimits(int ports) {

    /**
     * The maximum number of endpoints, summed over all ports. Upstream's scalability limit is 5,000
     * endpoints per Service.
     */
    static final int MAX_ENDPOINTS = 20_000;

    /**
     * The maximum number of external addresses, summed over all ports. Each source range of a load
     * balancer IP counts as one more address.
     */
    static final int MAX_ADDRESSES = 20_000;

    /** Returns the endpoint limit for each port, which is at least one. */
    int endpointsPerPort() {
        return Math.max(1, MAX_ENDPOINTS / Math.max(1, ports));
    }

    int addressesPerPort() {
        return MAX_ADDRESSES / Math.max(1, ports);
    }

    String tooManyEndpoints() {
        return "each port uses only %d of its endpoints: ports times endpoints is limited to %d"
                .formatted(endpointsPerPort(), MAX_ENDPOINTS);
    }

    String tooManyAddresses(int served, int desired) {
        return "only %d of its %d external and load balancer addresses are served: ports times addresses and source ranges is limited to %d"
                .formatted(served, desired, MAX_ADDRESSES);
    }
}
