package dev.kaptan.state.postgres;

import dev.kaptan.state.InvalidSettingException;
import dev.kaptan.state.StateProperties;
import dev.kaptan.state.StorageEnginePlugin;
import dev.kaptan.state.node.StorageEngine;
import dev.kaptan.state.store.StoreStateMachine;

import org.springframework.boot.context.properties.bind.Binder;

import java.io.IOException;

/**
 * The plugin for the PostgreSQL storage engine, selected by {@code kaptan.state.engine=postgresql}.
 */
public final class PostgresPlugin implements StorageEnginePlugin {

    @Override
    public String name() {
        return "postgresql";
    }

    @Override
    public StorageEngine engine(StateProperties properties, Binder binder) {
        var database = binder.bindOrCreate("kaptan.state.postgresql", PostgresProperties.class);
        var engine = new PostgresEngine(settings(properties, database));
        return stateMachine -> start(engine, stateMachine);
    }

    static PostgresSettings settings(StateProperties properties, PostgresProperties database) {
        return new PostgresSettings(
                database.requiredUrl(),
                database.username(),
                database.password(),
                database.schema(),
                properties.name(),
                properties.clientUrls().getFirst(),
                properties.requestTimeout(),
                database.pollInterval());
    }

    private static StorageEngine.RunningEngine start(
            PostgresEngine engine, StoreStateMachine stateMachine) throws IOException {
        try {
            return engine.start(stateMachine);
        } catch (DatabaseException e) {
            throw new InvalidSettingException(
                    "postgresql.url",
                    e.getMessage() + "; start the database or correct url, username, password",
                    e);
        } catch (DuplicateInstanceNameException e) {
            throw new InvalidSettingException(
                    "name", e.getMessage() + "; give every instance a unique name", e);
        }
    }
}
