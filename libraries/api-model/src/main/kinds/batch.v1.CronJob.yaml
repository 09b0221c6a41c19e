group: batch
version: v1
kind: CronJob
plural: cronjobs
singular: cronjob
shortNames: [cj]
categories: [all]
scope: Namespaced
storage: cronjobs
strategy: CronJobStrategy
subresources:
  status: {}
columns:
- {name: Name, format: name, path: .metadata.name, description: Name of the object}
- {name: Schedule, path: .spec.schedule, description: "When jobs start, in cron format"}
- {name: Timezone, path: .spec.timeZone, otherwise: "<none>", description: Time zone of the schedule}
- {name: Suspend, type: boolean, computed: cronJobSuspend, description: Whether no further jobs start}
- {name: Active, type: integer, computed: cronJobActive, description: Jobs that run}
- {name: Last Schedule, computed: cronJobLastSchedule, description: Time since a job was last due}
- {name: Age, computed: age, description: Time since creation}
- {name: Containers, priority: 1, computed: containerNames, description: Names of the containers}
- {name: Images, priority: 1, computed: containerImages, description: Images of the containers}
- {name: Selector, priority: 1, computed: labelSelector, description: Labels of the pods}
types:
  CronJobSpec:
    defaults:
      concurrencyPolicy: Allow
      suspend: false
      successfulJobsHistoryLimit: 3
      failedJobsHistoryLimit: 1
    enums: {concurrencyPolicy: [Allow, Forbid, Replace]}
  CronJobStatus:
    lists:
      active: atomic
