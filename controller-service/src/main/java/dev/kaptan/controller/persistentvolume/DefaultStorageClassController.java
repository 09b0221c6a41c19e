package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.cache.Store;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.BuiltInObjectRecreator;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.storage.StorageClass;

/**
 * Creates the StorageClass {@code standard} whenever it does not exist, as the default unless the
 * cluster has another default. An existing class is never changed.
 */
public final class DefaultStorageClassController implements ControlLoop {
    private static final String NAME = "standard";

    private final ManagerContext context;
    private final Store<StorageClass> classes;
    private final Controller<String> controller;

    public DefaultStorageClassController(ManagerContext shared) {
        var context = shared.of("kaptan-volume-provisioner");
        this.context = context;
        classes = context.informers().of(StorageClass.class).store();
        controller = context.controllers().controller("standard_class", 1, this::ensureExists);
        BuiltInObjectRecreator.afterDeletion(
                context.informers().of(StorageClass.class), NAME::equals, controller.queue(), NAME);
    }

    @Override
    public void start() {
        controller.start();
        controller.queue().add(NAME);
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult ensureExists(String name) {
        if (classes.get(null, name) == null) {
            var standard = DirectoryStorageClass.standard();
            if (StorageClasses.defaultClass(classes.list()) != null) {
                standard.getMetadata().getAnnotations().clear();
            }
            var created = context.client().resource(standard).create();
        }
        return ReconcileResult.done();
    }
}
