group: storagemigration.k8s.io
version: v1
kind: StorageVersionMigration
plural: storageversionmigrations
singular: storageversionmigration
scope: Cluster
storage: storageversionmigrations
strategy: StorageVersionMigrationStrategy
subresources:
  status: {}
columns:
- {name: Name, path: .metadata.name, description: Name of the object}
- {name: Resource, computed: migratedResource, description: The resource that is rewritten}
- {name: Status, computed: migrationStatus, description: "Running, Succeeded, Failed or Unknown"}
unpublished:
  StorageVersionMigration:
    description: A request to rewrite all objects of a resource in the current storage version and with the current encryption key.
    fields:
      spec: {number: 2, type: StorageVersionMigrationSpec, description: What to migrate. Immutable.}
      status: {number: 3, type: StorageVersionMigrationStatus, description: The progress of the migration.}
  StorageVersionMigrationSpec:
    description: The target of a migration.
    fields:
      resource: {number: 1, type: meta.v1.GroupResource, required: true, description: The resource whose objects are rewritten.}
  StorageVersionMigrationStatus:
    description: The progress of a migration.
    fields:
      conditions: {number: 1, type: meta.v1.Condition, list: {map: [type], merge: type}, description: "The conditions Running, Succeeded and Failed."}
      resourceVersion: {number: 2, type: string, description: The resource version at the start of the migration. Objects that were written later need no rewrite.}
