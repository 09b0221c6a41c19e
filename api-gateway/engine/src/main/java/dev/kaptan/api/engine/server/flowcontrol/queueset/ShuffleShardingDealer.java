package dev.kaptan.api.engine.server.flowcontrol.queueset;

/** Deals a hand of queues to a flow for shuffle sharding. */
final class ShuffleShardingDealer {

    private ShuffleShardingDealer() {}

    /**
     * Returns {@code size} distinct queue indexes below {@code deck}, determined only by the flow's
     * hash. Each is drawn from the indexes that remain, so all hands are equally likely.
     */
    static int[] deal(long flow, int deck, int size) {
        var shardingDealer = new int[size];
        var sorted = new int[size];
        long entropy = flow >>> 1;
        for (int dealt = 0; dealt < size; dealt++) {
            int left = deck - dealt;
            int card = (int) (entropy % left);
            entropy /= left;
            int at = 0;
            while (at < dealt && sorted[at] <= card) {
                card++;
                at++;
            }
            System.arraycopy(sorted, at, sorted, at + 1, dealt - at);
            sorted[at] = card;
            shardingDealer[dealt] = card;
        }
        return shardingDealer;
    }
}
