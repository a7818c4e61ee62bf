# The smallest application on Minion, with shorter times than the default ones.
# POST /jobs/ID adds a job. Status 200 says that Minion has accepted it.
use Mojolicious::Lite -signatures;

plugin Minion => {Pg => 'postgresql://postgres@db/postgres'};
app->minion->missing_after(10);    # by default, 30 minutes
app->minion->add_task(work => sub ($job, $id) { });    # this job cannot fail

post '/jobs/:id' => sub ($c) {
  $c->minion->enqueue(work => [$c->param('id')]);
  $c->render(text => '');
};

app->start;
