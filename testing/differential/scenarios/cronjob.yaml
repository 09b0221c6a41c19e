# Upstream applies a new schedule only from its next run on, so it is changed while suspended.
observe: [cronjob, job]
scenarios:
  starts the last missed run and sees it complete:
  - create cronjob report: {spec: {jobTemplate: {metadata: {labels: {a: b}, annotations: {c: d}}}}}
  - status cronjob report: &overdue {lastScheduleTime: "2020-01-01T00:00:00Z"}
  - succeed pod *
  replaces a running Job:
  - create cronjob report: {spec: {concurrencyPolicy: Replace}}
  - status cronjob report: *overdue
  - patch cronjob report: &later {spec: {suspend: true, schedule: 1 0 1 1 *}}
  - patch cronjob report: &resume {spec: {suspend: false}}
  allows two Jobs:
  - create cronjob report
  - status cronjob report: *overdue
  - patch cronjob report: *later
  - patch cronjob report: *resume
  forbids a second Job until the first has finished:
  - create cronjob report: {spec: {concurrencyPolicy: Forbid}}
  - status cronjob report: *overdue
  - patch cronjob report: *later
  - patch cronjob report: *resume
  - succeed pod *
  is suspended and resumed:
  - create cronjob report: {spec: {suspend: true}}
  - status cronjob report: *overdue
  - patch cronjob report: *resume
  skips a run that is past its starting deadline:
  - create cronjob report: {spec: {startingDeadlineSeconds: 1}}
  - status cronjob report: *overdue
  keeps no failed Jobs:
  - create cronjob report: {spec: {failedJobsHistoryLimit: 0, jobTemplate: {spec: {backoffLimit: 0}}}}
  - status cronjob report: *overdue
  - fail pod *
  keeps one successful Job:
  - create cronjob report: {spec: {successfulJobsHistoryLimit: 1}}
  - status cronjob report: *overdue
  - succeed pod * wait=2s
  - patch cronjob report: *later
  - patch cronjob report: *resume
  - succeed pod *
  misses a deleted Job:
  - create cronjob report
  - status cronjob report: *overdue
  - delete job * propagationPolicy=Background
  sees a Job that it did not start:
  - create cronjob report
  - create job manual: {metadata: {ownerReferences: [$controller(cronjob/report)]}}
  a quota refuses its Job:
  - create quota q: {spec: {hard: {count/jobs.batch: "0"}}}
  - create cronjob report
  - status cronjob report: *overdue
  is deleted with its Jobs:
  - create cronjob report
  - status cronjob report: *overdue
  - delete cronjob report
