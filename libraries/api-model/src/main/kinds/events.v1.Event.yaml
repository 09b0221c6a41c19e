group: events.k8s.io
version: v1
kind: Event
model: EventsV1Event
plural: events
singular: event
shortNames: [ev]
scope: Namespaced
storage: events
strategy: EventsEventStrategy
columns:
- {name: Last Seen, computed: eventLastSeen, description: Time since the event last happened}
- {name: Type, path: .type, description: Normal or Warning}
- {name: Reason, path: .reason, description: Why the event was recorded}
- {name: Object, computed: eventObject, description: What the event is about}
- {name: Subobject, priority: 1, computed: eventSubobject, description: The part of the object}
- {name: Source, priority: 1, computed: eventSource, description: Who recorded the event}
- {name: Message, computed: eventMessage, description: What happened}
- {name: First Seen, priority: 1, computed: eventFirstSeen, description: Time since the event first happened}
- {name: Count, priority: 1, computed: eventCount, description: How often it happened}
- {name: Name, priority: 1, format: name, path: .metadata.name, description: Name of the object}
selectableFields:
- {label: reason}
- {label: regarding.kind}
- {label: regarding.namespace}
- {label: regarding.name}
- {label: regarding.uid}
- {label: regarding.apiVersion}
- {label: regarding.resourceVersion}
- {label: regarding.fieldPath}
- {label: reportingController}
- {label: type}
types:
  Event:
    refs: {eventTime: MicroTime}
  EventSeries:
    refs: {lastObservedTime: MicroTime}
