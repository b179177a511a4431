// The types of the page. The browser never loads this file. actors/shared/page/page_rows.c writes the rows.

/**
 * @typedef {object} ActorRow
 * @property {string} address
 * @property {string} state starting, ready, running (not ready), paused, stopping or backoff
 * @property {boolean} leads
 * @property {number} restarts
 * @property {string} reason of its last exit
 * @property {number} mailbox messages that wait
 * @property {number} started
 * @property {number} recoveryUs from its last exit until it was ready; 0: none
 *
 * @typedef {{name: string, kind: string, from: string, to: string, target: string, until: number}} FaultRow
 *
 * @typedef {object} ProcessRow
 * @property {string} host
 * @property {'running' | 'silent' | 'gone'} state
 * @property {ActorRow[]} actors
 * @property {{role: string, count: number}[]} groups roles with too many actors to list
 * @property {FaultRow[]} faults
 *
 * @typedef {{from: string, to: string, rate: number, waitUs: number}} Flow
 * @typedef {{at: number, term: number, role: string, leader: string, vote: string}} Transition
 *
 * @typedef {object} MemberRow
 * @property {string} process
 * @property {number} commit
 * @property {number} last
 * @property {number} syncUs
 * @property {{first: number, term: number}[]} runs
 * @property {{name: string, kind: string, heardMs: number}[]} peers
 * @property {Transition[]} transitions
 *
 * @typedef {{ready: boolean, why: string, cordoned: boolean, simulated: boolean, isDevMachine: boolean}} NodeRow
 * @typedef {{node: string, deployment: string, status: string, ready: boolean, restarts: number,
 *            why: string, containers: string[], labels: string[]}} PodRow
 * @typedef {{wanted: number, ready: number, updated: number}} DeploymentRow
 * @typedef {{at: number, warns: boolean, kind: string, name: string, reason: string, message: string,
 *            count: number}} EventRow
 * @typedef {{id: string, severity: string, subject: string, name: string, message: string,
 *            nextStep: string}} Problem
 * @typedef {{at: number, ms: number, server: string, error: string}} Probe
 * @typedef {{at: number, ms: number, error: string}} Visit A request to the user's URL, sent `at` that time.
 * @typedef {{address: string, requests?: number, failures?: number, longestGapMillis?: number, unmeasuredMillis?: number,
 *            redirects?: number, clientErrors?: number}} Availability
 *
 * @typedef {{name: string, action: string, target: string, atMillis?: number, detectedMillis?: number,
 *            endMillis?: number, outcome?: string, recoveredMillis?: number, message?: string}} Strike
 * @typedef {object} ExperimentRow The API object.
 * @property {{name: string, creationTimestamp: string}} metadata
 * @property {{duration?: string, faults?: {name: string, action: string, for?: string}[]}} spec
 * @property {{phase?: string, verdict?: string, message?: string, startTime?: string, faults?: Strike[],
 *             availability?: Availability[],
 *             invariants?: {name: string, holds?: boolean, checked?: number, message?: string}[],
 *             errors?: {source: string, message: string, count: number}[]}} [status]
 *
 * @typedef {{what: string, since: number, until: number}} Incident Made by the page. `until` 0: it lasts.
 *
 * @typedef {object} Tables The cluster at one time.
 * @property {Map<string, ProcessRow>} process
 * @property {Map<string, Flow[]>} traffic by process
 * @property {Map<string, MemberRow>} member
 * @property {Map<string, NodeRow>} node
 * @property {Map<string, PodRow>} pod
 * @property {Map<string, DeploymentRow>} deployment
 * @property {Map<string, EventRow>} event
 * @property {Map<string, ExperimentRow>} experiment
 * @property {Map<string, {count: number, first: Problem[]}>} problems one row, with the key ''
 * @property {Map<string, boolean | string>} setting
 * @property {Map<string, string>} machine the state of each machine of `troupe dev --containers`
 * @property {Map<string, Incident>} incident the latest of each part
 */

/**
 * A machine, a process or an actor. Its id is its name as a target of `troupectl chaos`.
 * @typedef {object} Part
 * @property {string} id
 * @property {'machine' | 'process' | 'actor'} kind
 * @property {string} name
 * @property {string} trouble its own; '' if it has none
 * @property {Part[]} children
 * @property {Part} [parent]
 * @property {ActorRow} [actor]
 * @property {NodeRow} [node]
 * @property {boolean} [isMaster]
 * @property {boolean} [hasSwitch] it is a machine of `troupe dev --containers`
 *
 * @typedef {{id: string, a: string, b: string, rate: number, back: number, waitUs: number,
 *            trouble: string}} Link `rate` is from a to b, `back` from b to a.
 * @typedef {{name: string, kind: string, row?: MemberRow, now?: Transition, trouble: string,
 *            machine?: Part}} Member
 * @typedef {{members: Member[], leader?: Member, voters: number, up: number, mayFail: number}} Quorum
 *
 * @typedef {object} Model
 * @property {Map<string, Part>} parts
 * @property {Part[]} masters
 * @property {Part[]} workers
 * @property {(FaultRow & {process: string})[]} faults
 * @property {Quorum} quorum
 */

/**
 * @typedef {{from: string, to: string, type: string, sentUs: number, queuedUs: number, handledUs: number,
 *            bytes: number}} Hop
 *
 * @typedef {object} Choices What the user has chosen, and the answers to the user's calls.
 * @property {string} view
 * @property {string} selected a part or a link
 * @property {number | null} at the slider's time; null: now
 * @property {boolean} plays
 * @property {number} faultSeconds
 * @property {string} command the last one that the page has run
 * @property {string} error of the last call
 * @property {string} filter
 * @property {string} pod
 * @property {string} container
 * @property {boolean} previous shows the log of the container's previous run
 * @property {string} log
 * @property {{id: string, hops: Hop[]} | null} trace
 * @property {string} podScope a label of the selected pod, whose pods a fault hits; '': only that pod
 * @property {string} podPeers a label of the pods from which it is cut off; '': all
 * @property {number | null} replay how many steps of the latest election are shown; null: all
 * @property {GuideRun | null} guide
 *
 * @typedef {object} GuideRun A guided experiment that the user has started.
 * @property {string} guide its name
 * @property {string} experiment
 * @property {number} since
 * @property {string} leader of the store, at its start
 * @property {number} term at its start
 * @property {string} node that it hits
 * @property {number} seen how many of its expectations have come true
 *
 * @typedef {object} Scene All that a view gets.
 * @property {Tables} tables
 * @property {Model} model
 * @property {number} now
 * @property {Probe[]} probes
 * @property {number} width of the page, in pixels
 * @property {boolean} isLive calls are possible
 * @property {Choices} choices
 * @property {(change: Partial<Choices>) => void} choose
 */

export {};
