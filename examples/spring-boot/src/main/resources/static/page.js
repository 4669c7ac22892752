// One card for each tenant. The server sends all tenants once, and then each change.
const byId = id => document.getElementById(id);
const cards = new Map(); // by the tenant's name
const url = name => `tenants/${encodeURIComponent(name)}`;

/** Sends a request. If it fails, throws an Error with the fields of the application/problem+json response. */
async function request(method, path, body) {
  const response = await fetch(path, {method, headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)});
  if (response.ok) return response;
  const problem = await response.json().catch(() => ({}));
  throw Object.assign(new Error(problem.detail ?? `The server answered with status ${response.status}`), problem);
}

/** Runs a user's action, and shows its error below the form. */
async function act(action) {
  let text = '';
  let problem;
  try {
    await action();
  } catch (error) {
    problem = error.problems?.find(({path}) => path === 'metadata.name');
    text = problem ? `Name: ${problem.remedy}.` : error.message;
  }
  byId('errors').textContent = text;
  byId('new').elements.name.ariaInvalid = String(Boolean(problem));
}

function card(name) {
  if (!cards.has(name)) {
    const made = byId('tenant').content.firstElementChild.cloneNode(true);
    made.querySelector('h3').textContent = name;
    for (const button of made.querySelectorAll('button')) button.ariaLabel = `${button.textContent}: ${name}`;
    made.querySelector('.kubeconfig').addEventListener('click', () => act(() => download(name, made)));
    made.querySelector('.delete').addEventListener('click', () => askToDelete(name));
    byId('tenants').append(made);
    cards.set(name, made);
  }
  return cards.get(name);
}

function stateOf({phase, ready, version}) {
  if (phase === 'DELETING') return ['busy', 'Deleting'];
  if (phase === 'PENDING' || phase === 'PROGRESSING') return ['busy', version ? 'Updating' : 'Creating'];
  return ready ? ['ready', 'Ready'] : ['failed', 'Not ready'];
}

function show(tenant) {
  const shown = card(tenant.name);
  const [state, label] = stateOf(tenant);
  const problem = state === 'failed' && tenant.conditions.find(({type}) => type === 'Ready')?.message;
  if (shown.querySelector('.state').textContent !== label) byId('announcements').textContent = `${tenant.name}: ${label}`;
  shown.className = `tenant ${state}`;
  shown.querySelector('.state').textContent = label;
  shown.querySelector('.version').textContent = tenant.version ? `Kubernetes ${tenant.version}` : '';
  Object.assign(shown.querySelector('.message'), {textContent: problem || '', hidden: !problem});
  shown.querySelector('.now').textContent = state === 'busy'
    ? (tenant.step ? `Now: ${tenant.step}` : 'Waiting for the operator')
    : `${tenant.readyReplicas} of ${tenant.replicas} replicas are ready${tenant.endpoint ? ` at ${tenant.endpoint}` : ''}`;
  shown.querySelector('.kubeconfig').hidden = !tenant.ready;
  shown.querySelector('.delete').hidden = tenant.phase === 'DELETING';
}

function remove(name) {
  cards.get(name)?.remove();
  cards.delete(name);
}

async function download(name, shown) {
  const button = shown.querySelector('.kubeconfig');
  button.disabled = true;
  try {
    const {value, expiry} = await (await request('POST', `${url(name)}/kubeconfigs`)).json();
    const link = Object.assign(document.createElement('a'), {download: `${name}.kubeconfig`});
    link.href = URL.createObjectURL(new Blob([value], {type: 'application/yaml'}));
    link.click();
    shown.querySelector('.now').textContent = `The kubeconfig is valid until ${new Date(expiry).toLocaleTimeString()}.`;
  } finally {
    button.disabled = false;
  }
}

function askToDelete(name) {
  const dialog = byId('confirm');
  byId('confirm-heading').textContent = `Delete ${name}?`;
  dialog.returnValue = '';
  dialog.onclose = () => {
    if (dialog.returnValue !== 'delete') return;
    byId('list-heading').focus();
    act(() => request('DELETE', url(name)));
  };
  dialog.showModal();
}

byId('new').addEventListener('submit', event => {
  event.preventDefault();
  const {name, version} = event.target.elements;
  act(async () => {
    await request('POST', 'tenants', {name: name.value.trim(), version: version.value});
    name.value = '';
  });
});

// The browser reconnects by itself, and then gets the whole list again.
const stream = new EventSource('tenants');
const on = (name, handle) => stream.addEventListener(name, ({data}) => {
  handle(JSON.parse(data));
  byId('notice').hidden = true;
  byId('empty').hidden = cards.size > 0;
});
on('list', tenants => {
  [...cards.keys()].forEach(remove);
  tenants.forEach(show);
});
on('change', ({type, tenant}) => (type === 'DELETED' ? remove(tenant.name) : show(tenant)));
stream.onerror = () => (byId('notice').hidden = false);

act(async () => {
  const versions = await (await request('GET', 'versions')).json();
  byId('new').elements.version.append(...versions.reverse().map(version => new Option(version)));
});
