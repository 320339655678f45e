/**
 * Drafts a client program, which calls the store's command-line client until the user changes it.
 */
import { fillInMark } from '../../../../core/seams/client-bug.ts';
import { fillIn } from '../../scaffold.ts';
import type { Draft } from '../nodes-draft.ts';
import { offersLine } from './http.ts';

const file = 'dsp_client.py';

const program = `# A client for dsp: see docs/guides/client-programs.md of dsp-harness. It must never retry.
import json, re, subprocess, sys

def run(node, *words):  # FILL IN: the arguments of your client, or use your driver instead.
    command = [*sys.argv[1:], f"{node['host']}:{node['port']}", *words]
    done = subprocess.run(command, input="", capture_output=True, text=True, timeout=node["timeoutMs"] / 1000)
    if done.returncode != 0:
        raise RuntimeError(done.stdout + done.stderr)
    return done.stdout.strip()

for line in sys.stdin:
    request = json.loads(line)
    call, args, result = request["call"], request["args"], {"type": "ok"}
    try:
        if call == "connect":
            node = request
        elif call == "put":
            run(node, "put", args[0], json.dumps(args[1]))
        elif call == "get":
            result["value"] = json.loads(run(node, "get", args[0]) or "null")
    except (RuntimeError, subprocess.TimeoutExpired) as error:
        refused = re.search("not (the |a )?leader", str(error), re.I)
        result = {"type": "fail", "error": "not-leader"} if refused else {"type": "info", "error": str(error)}
    print(json.dumps({"id": request["id"], **result}), flush=True)
`;

export const programDraft: Draft = {
  lines: [
    offersLine,
    fillIn(`your command-line client. Or call your driver in ${file}, and remove that argument`),
    `connect: clientProgram(['python3', '${file}', '${fillInMark}']),`,
  ],
  imports: ['clientProgram'],
  rows: [['client', file, 'a program, in any language']],
  files: new Map([[file, { content: program }]]),
};
