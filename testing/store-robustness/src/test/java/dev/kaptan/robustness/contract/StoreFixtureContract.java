package dev.kaptan.robustness.contract;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** The full store contract, with one subclass per engine. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class StoreFixtureContract {

    private StoreFixture store;

    /** Starts the store. Subclasses declare their host requirements as test conditions. */
    abstract StoreFixture start(Path directory) throws Exception;

    @BeforeAll
    final void startStore(@TempDir Path directory) throws Exception {
        store = start(directory);
    }

    @AfterAll
    final void stopStore() {
        if (store != null) {
            store.close();
        }
    }

    @Nested
    class Keys extends KeysContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Ranges extends RangesContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Transactions extends TransactionsContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Compactions extends CompactionContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Errors extends ErrorsContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Watches extends WatchContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Leases extends LeaseContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Locks extends LockContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Elections extends ElectionContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Maintenance extends MaintenanceContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Auth extends AuthContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class AlarmsAndQuota extends AlarmContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class Members extends MembersContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }

    @Nested
    class AgainstTheModel extends ModelContract {
        @Override
        StoreFixture store() {
            return store;
        }
    }
}
