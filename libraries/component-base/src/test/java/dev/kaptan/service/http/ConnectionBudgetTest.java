package dev.kaptan.service.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.service.http.ConnectionBudget.Account;

import org.junit.jupiter.api.Test;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

class ConnectionBudgetTest {

    private static final long LIMIT = 512L * ConnectionBudget.CONNECTION_BYTES;

    private final ConnectionBudget budget = new ConnectionBudget(() -> LIMIT);
    private final List<String> evicted = new ArrayList<>();

    private Account open(int port, String client) {
        return budget.open(
                new InetSocketAddress("127.0.0.1", port),
                new InetSocketAddress(client, 1),
                ConnectionBudget.CONNECTION_BYTES,
                () -> evicted.add(client + ":" + port));
    }

    @Test
    void onlyTheLargestClientOfOneListenerLosesConnections() {
        var older = List.of(open(1, "10.0.0.1"), open(2, "10.0.0.2"));
        var authenticated = open(1, "10.0.0.2");
        authenticated.onRequest(1000).markAuthenticated();

        for (int i = 0; i < 2000; i++) {
            open(1, "10.0.0.2").onReceived(i % 100 * 1000);
            assertThat(budget.used()).isLessThanOrEqualTo(LIMIT);
        }

        assertThat(evicted).containsOnly("10.0.0.2:1");
        assertThat(older).allMatch(Account::isOpen);
        assertThat(authenticated.isOpen()).isTrue();
    }

    @Test
    void aConnectionCountsAgainAfterItsAuthenticatedRequest() {
        var account = open(1, "10.0.0.1");
        var request = account.onRequest(1000);
        request.markAuthenticated();
        account.onReceived(1 << 30);
        assertThat(budget.used()).isZero();

        request.end();
        account.onReceived(1 << 20);

        assertThat(evicted).hasSize(1);
    }

    @Test
    void requestsThatAwaitAuthenticationCount() {
        var account = open(1, "10.0.0.1");
        for (int stream = 0; stream < 100; stream++) {
            account.onRequest(200_000);
        }

        assertThat(evicted).hasSize(1);
    }

    @Test
    void closedConnectionsLeaveNothingCounted() {
        var random = new SplittableRandom(1);
        var accounts = new ArrayList<>(List.of(open(1, "10.0.0.1")));
        var requests = new ArrayList<>(List.of(accounts.getFirst().onRequest(1)));
        for (int step = 0; step < 10_000; step++) {
            var account = accounts.get(random.nextInt(accounts.size()));
            var request = requests.get(random.nextInt(requests.size()));
            switch (random.nextInt(5)) {
                case 0 -> accounts.add(open(1, "10.0.0." + random.nextInt(9)));
                case 1 -> account.onReceived(random.nextInt(50_000));
                case 2 -> requests.add(account.onRequest(random.nextInt(50_000)));
                case 3 -> request.markAuthenticated();
                default -> request.end();
            }
        }
        accounts.forEach(Account::close);

        assertThat(budget.used()).isZero();
    }
}
